// Handlers for the commands that record notices.
import { contact, contactStream } from '#community';
import { handles, type CommandBinding } from '#runtime';
import { HoldPost, RecordNotice, RecordReturn } from './notice.commands.ts';
import { holdingPost, noticeStream, POST_STREAM, recordingNotices, returning, returnStream } from './notice.ts';

export const noticeBindings: readonly CommandBinding[] = [
  handles(recordingNotices, [RecordNotice], { stream: ({ notice }) => noticeStream(notice) }),
  handles(returning, [RecordReturn], {
    stream: (command) => returnStream(command.contact),
    context: (command, load) => ({ contact: load(contact, contactStream(command.person)) }),
  }),
  handles(holdingPost, [HoldPost], { stream: () => POST_STREAM }),
];
