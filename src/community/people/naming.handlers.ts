// Corrects a person's name.
import { CommandHandler } from '@nestjs/cqrs';
import { DeciderHandler } from '#http';
import { membership, memberStream } from '../membership/membership.ts';
import { enteredAs } from '../register/entered.ts';
import { CorrectName } from './naming.commands.ts';
import { naming } from './naming.ts';
import { personStream } from './person.ts';

@CommandHandler(CorrectName)
export class CorrectNameHandler extends DeciderHandler(naming, CorrectName, {
  stream: ({ person }) => personStream(person),
  context: async ({ person }, load, { actor }) => ({
    officer: load(membership, memberStream(actor)),
    isOnRecord:
      load(membership, memberStream(person)).status !== 'none' || (await enteredAs(person, load)) !== undefined,
  }),
}) {}
