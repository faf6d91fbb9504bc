import type { Client } from 'quorate/client';
import { z } from 'zod';

const prefix = 'config/';

const Settings = z.object({
  greeting: z.string().default('hello'),
  maxUploads: z.coerce.number().int().positive().default(3),
});
type Settings = z.infer<typeof Settings>;

/** The settings: now, and after each change. Invalid ones are reported, and the last valid ones stay in use. */
export async function* settings(db: Client, report: (problem: string) => void) {
  for await (const entries of db.mirror(prefix)) {
    const values = [...entries].map(([key, { value }]) => [key.slice(prefix.length), value]);
    const { data, error } = Settings.safeParse(Object.fromEntries(values));
    if (data) yield data;
    else report(z.prettifyError(error));
  }
}

/** Changes several settings in one transaction, so that no reader sees only some of them. */
export async function publish(db: Client, changes: Partial<Settings>) {
  await db.txn({
    then: Object.entries(changes).map(([name, value]) => ({
      type: 'set',
      key: prefix + name,
      value: String(value),
    })),
  });
}
