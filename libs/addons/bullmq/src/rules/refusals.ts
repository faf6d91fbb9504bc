import { ErrorCode, UnrecoverableError } from 'bullmq';

// Applications compare these codes and messages, so they are those that BullMQ gives with its other stores.

/** A call that the state of a job does not allow. Nothing was changed. */
export class Refusal extends Error {
  constructor(
    readonly code: ErrorCode,
    message: string,
  ) {
    super(message);
  }
}

export const refusals = {
  noJob: (id: string, call: string) =>
    new Refusal(ErrorCode.JobNotExist, `Missing key for job ${id}. ${call}`),
  noLock: (id: string, call: string) =>
    new Refusal(ErrorCode.JobLockNotExist, `Missing lock for job ${id}. ${call}`),
  otherLock: (id: string, call: string) =>
    new Refusal(ErrorCode.JobLockMismatch, `Lock mismatch for job ${id}. Cmd ${call} from active`),
  otherState: (id: string, state: string, call: string) =>
    new Refusal(ErrorCode.JobNotInState, `Job ${id} is not in the ${state} state. ${call}`),
  noParent: (key: string | undefined, call: string) =>
    new Refusal(ErrorCode.ParentJobNotExist, `Missing key for parent job ${String(key)}. ${call}`),
  otherParent: (key: string | undefined) =>
    new Refusal(
      ErrorCode.ParentJobCannotBeReplaced,
      `The parent job ${String(key)} cannot be replaced. addJob`,
    ),
  pendingChildren: (id: string, call: string) =>
    new Refusal(ErrorCode.JobPendingChildren, `Job ${id} has pending dependencies. ${call}`),
  failedChildren: (id: string, call: string) =>
    Object.assign(
      new UnrecoverableError(
        `Cannot complete job ${id} because it has at least one failed child. ${call}`,
      ),
      { code: ErrorCode.JobHasFailedChildren },
    ),
  scheduled: (id: string) =>
    new Refusal(
      ErrorCode.JobBelongsToJobScheduler,
      `Job ${id} belongs to a job scheduler and cannot be removed directly. removeJob`,
    ),
  timeTaken: () =>
    new Refusal(
      ErrorCode.SchedulerJobIdCollision,
      'Cannot create job scheduler iteration - job ID already exists. addJobScheduler',
    ),
  bothTimesTaken: () =>
    new Refusal(
      ErrorCode.SchedulerJobSlotsBusy,
      'Cannot create job scheduler iteration - current and next time slots already have jobs. addJobScheduler',
    ),
};
