import { Test } from '@nestjs/testing';
import { RAFT_OPTIONS } from 'quorate/nest';
import { AppModule } from './app.module.js';
import { MailService } from './mail.module.js';

afterEach(() => void vi.useRealTimers());

it.each(['real', 'fake'])('sends a mail without a server, under %s timers', async (timers) => {
  if (timers === 'fake') vi.useFakeTimers();
  const module = await Test.createTestingModule({ imports: [AppModule] })
    .overrideProvider(RAFT_OPTIONS)
    .useValue({ store: true, inMemory: true })
    .compile();
  await module.init();
  for (const to of ['ann', 'bob']) {
    expect(await module.get(MailService).welcome(to)).toBe(`sent to ${to}`);
  }
  await module.close();
});
