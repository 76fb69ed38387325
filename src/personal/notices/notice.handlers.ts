import { CommandHandler } from '@nestjs/cqrs';
import { contact, contactStream } from '#community';
import { DeciderHandler } from '#http';
import { handles } from '#runtime';
import { HoldPost, RecordNotice, RecordReturn } from './notice.commands.ts';
import {
  bounceDecider,
  mailLeaseDecider,
  noticeRecordDecider,
  noticeStream,
  POST_STREAM,
  bounceStream,
} from './notice.ts';

@CommandHandler(RecordReturn)
export class RecordReturnHandler extends DeciderHandler(bounceDecider, RecordReturn, {
  stream: (command) => bounceStream(command.contact),
  context: (command, load) => ({ contact: load(contact, contactStream(command.person)) }),
}) {}

export const serviceCommands = [
  handles(noticeRecordDecider, [RecordNotice], { stream: ({ notice }) => noticeStream(notice) }),
  handles(mailLeaseDecider, [HoldPost], { stream: () => POST_STREAM }),
];
