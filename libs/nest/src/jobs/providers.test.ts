import { Module, type Provider } from '@nestjs/common';
import { Cron, ScheduleModule, SchedulerRegistry } from '@nestjs/schedule';
import { proxies } from '@quorate/test-kit/proxies';
import { describe, expect, test, vi } from 'vitest';
import { OncePerCluster, RaftModule, RaftService } from '../index.js';
import { members, start } from '../test/application.js';

class Importer {
  @Cron('0 0 29 2 *', { disabled: true })
  @OncePerCluster('import')
  run() {
    return Promise.resolve('ran');
  }
}

/** Starts an application with one module for each list of providers. */
async function startWith(...lists: Provider[][]) {
  const features = lists.map((providers) => {
    @Module({ providers })
    class Feature {}
    return Feature;
  });
  const imports = [RaftModule.forTest(), ScheduleModule.forRoot(), ...features];
  return start({ imports });
}

test('a method with @OncePerCluster keeps its name', () => {
  expect(Importer.prototype.run.name).toBe('run');
});

describe.each(proxies)('behind %s', (_, wrap) => {
  test.each([false, true])('a job runs once in a period (frozen: %s)', async (isFrozen) => {
    class Own extends Importer {}
    const useValue = wrap(isFrozen ? Object.freeze(new Own()) : new Own());
    await startWith([{ provide: Own, useValue }]);
    expect([await useValue.run(), await useValue.run()]).toEqual(['ran', undefined]);
  });

  test("a job runs through a spy on the proxy's target", async () => {
    const target = new Importer();
    await startWith([{ provide: Importer, useValue: wrap(target) }]);
    vi.spyOn(target, 'run');
    expect(await target.run()).toBe('ran');
  });

  test('an alias of a provider with a job is the same job', async () => {
    const alias = { provide: 'alias', inject: [Importer], useFactory: wrap };
    const { app } = await startWith([alias, Importer]);
    expect(await app.get<Importer>('alias').run()).toBe('ran');
  });
});

describe('a job that several providers have', () => {
  class Orders extends Importer {}
  class Invoices extends Importer {}
  const named = (provide: string, useClass = Importer) => ({ provide, useClass });

  test.each<[string, Provider[][]]>([
    ['subclasses', [[Importer, Orders, Invoices]]],
    ['two classes under one token', [[named('a', Orders)], [named('a', Invoices)]]],
  ])('fails the startup for %s', async (_, lists) => {
    await expect(startWith(...lists)).rejects.toThrow(/Orders.* share the job import/);
  });

  test('fails the startup for one class under two tokens', async () => {
    await expect(startWith([named('a'), named('b')])).rejects.toThrow(/job import.*useExisting/);
  });

  test('is one job for an alias, or for one class in two modules', async () => {
    const alias = { provide: 'alias', useExisting: Importer };
    const { app } = await startWith([alias, Importer], [Importer]);
    const [one, other] = app.get(Importer, { each: true });
    expect([await one!.run(), await other!.run()]).toEqual(['ran', undefined]);
  });
});

describe('an application with a job and a custom state machine', () => {
  const startListing = (features: string[], providers = [Importer]) => {
    const stateMachine = { apply: () => undefined, raftExtensions: { features } };
    // The other member never starts, so the cluster enables no feature.
    const { id, initialMembers, log, transport } = members('a', 'b')[0]!;
    const raft = RaftModule.forRoot({ id, initialMembers, log, transport, stateMachine });
    return start({ imports: [raft, ScheduleModule.forRoot()], providers });
  };

  test('does not start unless the state machine lists once-per-period', async () => {
    await expect(startListing(['once'])).rejects.toThrow("'once-per-period' to its raftExtensions");
    await startListing([], []);
  });

  test('starts while that feature is still disabled', async () => {
    const { app } = await startListing(['once', 'once-per-period']);
    expect(app.get(RaftService).node.features.has('once-per-period')).toBe(false);
  });
});

describe('a direct call of a named cron job', () => {
  class Rates {
    @Cron('0 0 29 2 *', { name: 'rates', disabled: true })
    @OncePerCluster('rates')
    refresh() {
      return Promise.resolve('ran');
    }
  }

  test('fails in onModuleInit, with advice that works', async () => {
    class Early extends Rates {
      outcome = '';
      onModuleInit = async () => (this.outcome = await this.refresh().catch(String));
    }
    const { app } = await startWith([Early]);
    expect(app.get(Early).outcome).toMatch(/still starting.*main\.ts.*init\(\).*ready\(\)/);
    await app.init();
    await app.get(RaftService).ready();
    expect(await app.get(Early).refresh()).toBe('ran');
  });

  test('names the registry if the job was deleted from it', async () => {
    const { app } = await startWith([Rates]);
    app.get(SchedulerRegistry).deleteCronJob('rates');
    await expect(app.get(Rates).refresh()).rejects.toThrow("'rates' in SchedulerRegistry");
  });
});

test.each([undefined, '', Importer.prototype])('the decorator rejects %j as a name', (name) => {
  expect(() => OncePerCluster(name as never)).toThrow("with the job's name");
});
