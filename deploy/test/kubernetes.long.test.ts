import { basename } from 'node:path';
import { eventually } from '@quorate/test-kit';
import { expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { type Host, type RunOptions } from './hosts/host.js';
import { image, installImage } from './hosts/image.js';
import { Network } from './hosts/network.js';
import { Commands, textOf } from './shipped.js';

type Probe = 'startupProbe' | 'livenessProbe' | 'readinessProbe';
type Container = Record<Probe, { httpGet: { path: string; scheme?: string } }> & {
  image: string;
  command?: string[];
  env: { name: string; value?: string; valueFrom?: { fieldRef: { fieldPath: string } } }[];
  volumeMounts: { name: string; mountPath: string }[];
};
interface Pod {
  securityContext: { runAsUser: number; fsGroup: number };
  containers: [Container];
  volumes: [{ name: string; secret: { defaultMode: number } }];
}

function specOf(kind: string, file = 'kubernetes.yaml'): unknown {
  return parseAllDocuments(textOf(file), { version: '1.1' })
    .map((document) => document.toJS() as { kind: string; spec: unknown })
    .find((each) => each.kind === kind)?.spec;
}

const readme = new Commands('../docs/operations/deploy.md');
const nodePod = (specOf('StatefulSet') as { template: { spec: Pod } }).template.spec;
const restorePod = specOf('Pod', 'kubernetes-restore.yaml') as Pod;
const backupPod = (
  specOf('CronJob', 'kubernetes-backup.yaml') as {
    jobTemplate: { spec: { template: { spec: Pod } } };
  }
).jobTemplate.spec.template.spec;
const [container] = nodePod.containers;
const serviceNames = ['', '.default', '.default.svc', '.default.svc.cluster.local'].map(
  (suffix) => `quorate-client${suffix}`,
);

/** As in Kubernetes, `$(NAME)` refers to an earlier variable. */
function optionsOf({ containers, securityContext }: Pod, podName: string): RunOptions {
  const fields: Record<string, string> = {
    'metadata.name': podName,
    'metadata.namespace': 'default',
  };
  const env = { ...image.env };
  for (const { name, value, valueFrom } of containers[0].env) {
    env[name] =
      value?.replaceAll(/\$\((\w+)\)/g, (text, other: string) => env[other] ?? text) ??
      fields[valueFrom!.fieldRef.fieldPath]!;
  }
  return { user: `${securityContext.runAsUser}:${securityContext.fsGroup}`, env };
}

/** @param files separated by commas */
async function mountSecret(admin: Host, files: string, pod: Host, spec: Pod): Promise<void> {
  const [{ name, secret }] = spec.volumes;
  const { mountPath } = spec.containers[0].volumeMounts.find((mount) => mount.name === name)!;
  for (const file of files.split(',')) admin.copy(file, pod, `${mountPath}/${basename(file)}`);
  const { fsGroup } = spec.securityContext;
  await pod.run(`cd ${mountPath}; chgrp ${fsGroup} *; chmod ${secret.defaultMode.toString(8)} *`);
}

/** Runs the pod of the CronJob, and returns the file that it has saved. */
async function runBackupJob(admin: Host, pod: Host): Promise<string> {
  const [, files = ''] = /--from-file (\S+)/.exec(readme.with('generic quorate-backup'))!;
  await mountSecret(admin, files, pod, backupPod);
  const [{ command = [], volumeMounts }] = backupPod.containers;
  const { mountPath } = volumeMounts.find(({ name }) => name === 'backups')!;
  await pod.run(`install -d -m 2770 -g ${backupPod.securityContext.fsGroup} ${mountPath}`);
  await pod.run(command, optionsOf(backupPod, pod.name));
  return (await pod.run(`ls ${mountPath}/*`)).trim();
}

async function startPod(admin: Host, pod: Host): Promise<void> {
  const [listFiles] = readme.with('--from-file "$files"').split('\n');
  await mountSecret(admin, await admin.run(`${listFiles}; printf %s "$files"`), pod, nodePod);
  pod.start(image.entrypoint, optionsOf(nodePod, pod.name));
  await eventually(() => probe(admin, pod, 'startupProbe'));
}

/** The kubelet asks at the pod's IP address, and does not check the certificate. */
function probe(admin: Host, pod: Host, which: Probe): Promise<string> {
  const { scheme = 'HTTP', path } = container[which].httpGet;
  return admin.run(`curl -ksSf ${scheme}://${pod.address}:8000${path}`);
}

it('all pods start and get their names before any of them is ready', () => {
  expect(specOf('StatefulSet')).toMatchObject({ podManagementPolicy: 'Parallel' });
  expect(specOf('Service')).toMatchObject({ clusterIP: 'None', publishNotReadyAddresses: true });
});

it('the pods form a cluster under each name of the service, take a fourth node, and restore a backup of the CronJob', async () => {
  await using network = new Network();
  const admin = network.add('admin');
  const job = network.add('quorate-backup');
  const pods = [0, 1, 2, 3].map((n) =>
    network.add(`quorate-${n}`, `quorate-${n}.quorate`, ...(n === 1 ? serviceNames : [])),
  );
  const [first, fourth] = [pods[0]!, pods[3]!];
  const startThree = () =>
    Promise.all(
      pods.slice(0, 3).map(async (pod) => {
        await startPod(admin, pod);
        await eventually(() => probe(admin, pod, 'readinessProbe'));
      }),
    );
  await Promise.all([admin, job, ...pods].map(installImage));
  await admin.run(readme.with('--names'));
  await startThree();
  for (const name of serviceNames) await admin.reaches(`https://${name}:8000/health/ready`);

  await admin.run(readme.with('init --add'));
  await startPod(admin, fourth);
  await probe(admin, fourth, 'livenessProbe');
  await expect(probe(admin, fourth, 'readinessProbe')).rejects.toThrow();
  await admin.operate(readme.with('members add'));
  await eventually(() => probe(admin, fourth, 'readinessProbe'));

  await admin.operate('quorate set a saved');
  job.copy(await runBackupJob(admin, job), admin, 'backup.snapshot');
  await admin.operate('quorate get quorate/last-backup; quorate set a later');
  await Promise.all(pods.map((pod) => pod.stop()));
  await Promise.all(pods.map((pod) => pod.run('find /data -mindepth 1 -delete')));
  const steps = readme.with('kubernetes-restore.yaml');
  const [, file = '', target = '', command = ''] = /cp (\S+) \S+:(\S+) &&\n.* -- (.*) &&/.exec(
    steps,
  )!;
  const options = optionsOf(restorePod, 'quorate-restore');
  admin.copy(file, first, target);
  await first.run(`chown ${options.user} ${target}`);
  await first.run(command, options);
  await startThree();
  expect(await admin.operate('quorate get a')).toBe('saved');
  await runBackupJob(admin, job);
  expect(job.log).toContain('backups of other clusters: 1');
});
