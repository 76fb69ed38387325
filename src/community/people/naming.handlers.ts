import { CommandHandler } from '@nestjs/cqrs';
import { DeciderHandler } from '#http';
import { membership, memberStream } from '../directory/membership.ts';
import { loadImportEntry } from '../register/imported-member.ts';
import { CorrectName } from './naming.commands.ts';
import { nameCorrectionDecider } from './naming.ts';
import { personStream } from '../directory/person.ts';

@CommandHandler(CorrectName)
export class CorrectNameHandler extends DeciderHandler(nameCorrectionDecider, CorrectName, {
  stream: ({ person }) => personStream(person),
  context: async ({ person }, load, { actor }) => ({
    officer: load(membership, memberStream(actor)),
    isOnRecord:
      load(membership, memberStream(person)).status !== 'none' || (await loadImportEntry(person, load)) !== undefined,
  }),
}) {}
