import { Controller, Get, Param, Post } from '@nestjs/common';
import { Bookings } from './bookings.js';
import { CurrentLogin, type Login, userOf } from './login.js';

@Controller('bookings')
export class BookingsController {
  constructor(private readonly bookings: Bookings) {}

  @Get()
  list() {
    return this.bookings.read((state) => state);
  }

  @Post(':seat')
  book(@Param('seat') seat: string, @CurrentLogin() login: Login) {
    return this.bookings.book(seat, userOf(login));
  }
}
