import { promisify } from 'node:util';
import { Controller, Delete, Get, Param, Post, UseGuards } from '@nestjs/common';
import { ThrottlerGuard } from '@nestjs/throttler';
import { CurrentLogin, type Login, userOf } from './login.js';

@Controller('login')
export class LoginController {
  /** A real application checks a password here. All replicas together allow ten attempts a minute. */
  @Post(':user')
  @UseGuards(ThrottlerGuard)
  async logIn(@Param('user') user: string, @CurrentLogin() login: Login) {
    login.user = user;
    // express-session would save it only after the answer has begun, when a failure can no longer change the status.
    await promisify(login.save).call(login);
  }

  @Get()
  who(@CurrentLogin() login: Login) {
    return userOf(login);
  }

  @Delete()
  async logOut(@CurrentLogin() login: Login) {
    await promisify(login.destroy).call(login);
  }
}
