import { ConflictException } from '@nestjs/common';
import { Replicated } from 'quorate/nest';

/** Who has booked each seat. */
const seats: Record<string, string> = {};

export class Bookings extends Replicated(
  seats,
  {
    book(state, seat: string, user: string) {
      if ((state[seat] ??= user) !== user) throw new ConflictException(`${seat} is taken.`);
    },
  },
  { name: 'bookings' },
) {}
