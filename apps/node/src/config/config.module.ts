import { type DynamicModule, Module } from '@nestjs/common';
import { Certificates, type Config, Log } from '@quorate/embed/internals';
import { Audit } from '../access/audit.js';
import { Tokens } from '../access/tokens.js';

/** Injection token of the `Config`. */
export const CONFIG = Symbol('Config');

/** Provides the configuration, the log, the audit, the certificates and the tokens to all modules. */
@Module({})
export class ConfigModule {
  static forRoot(
    config: Config,
    log: Log,
    certificates: Certificates,
    tokens: Tokens | null,
  ): DynamicModule {
    return {
      module: ConfigModule,
      global: true,
      providers: [
        { provide: CONFIG, useValue: config },
        { provide: Log, useValue: log },
        { provide: Certificates, useValue: certificates },
        { provide: Tokens, useValue: tokens },
        Audit,
      ],
      exports: [CONFIG, Log, Audit, Certificates, Tokens],
    };
  }
}
