import { Logger } from '@nestjs/common';
import type { Logger as NodeLogger } from '@quorate/embed';

const logger = new Logger('Raft');
const ignore = () => undefined;

export const nestLogger: NodeLogger = {
  info: (text) => logger.log(text),
  warn: (text) => logger.warn(text),
  error: (text) => logger.error(text),
};

export const silence: NodeLogger = { info: ignore, warn: ignore, error: ignore };
