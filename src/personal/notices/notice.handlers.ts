// Handlers for the commands that record notices.
import { contact, contactStream } from '#community';
import { handles, type CommandBinding } from '#runtime';
import { HoldPost, RecordNotice, RecordReturn } from './notice.commands.ts';
import {
  mailLeaseDecider,
  noticeStream,
  POST_STREAM,
  noticeRecordDecider,
  bounceDecider,
  returnStream,
} from './notice.ts';

export const noticeBindings: readonly CommandBinding[] = [
  handles(noticeRecordDecider, [RecordNotice], { stream: ({ notice }) => noticeStream(notice) }),
  handles(bounceDecider, [RecordReturn], {
    stream: (command) => returnStream(command.contact),
    context: (command, load) => ({ contact: load(contact, contactStream(command.person)) }),
  }),
  handles(mailLeaseDecider, [HoldPost], { stream: () => POST_STREAM }),
];
