import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Descriptors } from './connection-limit.js';

it.each([false, true])(
  'without /proc, the limit comes from a report without DNS lookups, and excludeNetwork stays %s',
  (excludeNetwork) => {
    const { forClients } = new Descriptors();
    const reporter = Object.assign(process.report, { excludeNetwork });
    const getReport = vi.spyOn(reporter, 'getReport');
    const read = vi.spyOn(fs, 'readFileSync').mockImplementationOnce(() => {
      throw new Error('ENOENT');
    });
    syncBuiltinESMExports();
    onTestFinished(() => {
      for (const spy of [getReport, read]) spy.mockRestore();
      syncBuiltinESMExports();
      reporter.excludeNetwork = false;
    });

    expect(new Descriptors().forClients).toBe(forClients);
    // The setting that omits the interfaces also omits the lookups.
    expect(getReport.mock.results).toHaveLength(1);
    expect(getReport.mock.results[0]?.value).not.toHaveProperty('header.networkInterfaces');
    expect(reporter.excludeNetwork).toBe(excludeNetwork);
  },
);
