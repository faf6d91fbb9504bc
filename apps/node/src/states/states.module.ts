import { Module } from '@nestjs/common';
import { StatesController } from './states.controller.js';

@Module({ controllers: [StatesController] })
export class StatesModule {}
