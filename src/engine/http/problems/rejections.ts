// The rejections that the HTTP layer itself gives.
import { defineRejections } from '#kernel';

export const edgeRejections = defineRejections({
  MalformedRequest: [
    400,
    'something in the request is missing, invalid or unexpected',
    'Check the address and what you entered, then try again.',
  ],
  ExampleIsPlaying: [
    503,
    'the example’s year is still being played, and nothing else can be changed meanwhile',
    'Try again in a minute or two.',
  ],
  NotJson: [
    400,
    'the data you sent could not be read',
    'Send a JSON object in UTF-8, without invalid characters or reserved names such as `__proto__`.',
  ],
  ListTooLong: [400, 'a list has too many entries', 'Shorten it and try again.'],
  NestedTooDeeply: [400, 'the data you sent is nested too deeply', 'See /docs for what each route accepts.'],
  IdempotencyKeyRequired: [
    400,
    'the request has no Idempotency-Key',
    'The key stops a command from running twice. Send a unique one in that header, or reload the form.',
  ],
  InvalidIdempotencyKey: [
    400,
    'the Idempotency-Key is not valid',
    'Use 1 to 255 visible ASCII characters without spaces, or reload the form.',
  ],
  InvalidPrecondition: [
    400,
    'the If-Match header is not valid',
    'Send the ETag you received, including its quotes: "4711".',
  ],
  InvalidAsOf: [
    400,
    'the value of asOf is not a position, a date or a timestamp',
    'Write 4711, 2026-03-02 or 2026-03-02T10:00:00+01:00.',
  ],
  InvalidDay: [
    400,
    'the start or the end of the period is not a date',
    'Write it like this: 2026-03-02. Check that the month has such a day.',
  ],
  PeriodEndsBeforeStart: [400, 'the period ends before it starts', 'Swap the two dates, or correct one of them.'],
  InvalidWaitFor: [400, 'the value of waitFor is not a position in the record', 'Use a whole number, starting from 1.'],
  InvalidLastEventId: [
    400,
    'the Last-Event-ID header is not a position in the record',
    'Send the id of the last event you received.',
  ],
  InstantInFuture: [422, 'the time you asked for is in the future', 'Choose an earlier one.'],
  NoDryRun: [
    422,
    'this action does not support a dry run',
    'Nothing was done. Send it as a normal request when you are ready.',
  ],
  TokenRequired: [401, 'you are not signed in', 'Sign in, or send a bearer token in the Authorization header.'],
  InvalidToken: [
    401,
    'your token has expired or is not valid here',
    'Sign in again, or get a new token from its issuer. `POST /tokens` renews one that is still valid. Send a read key whole, as `Bearer key_…`.',
  ],
  PhoneLocked: [
    401,
    'this shared phone is locked, or somebody else is using it',
    'Choose your name and enter your PIN.',
  ],
  PinRequired: [401, 'on a shared phone, this step needs your PIN', 'Do it on its page, which asks for the PIN.'],
  WrongPin: [401, 'that PIN is wrong', 'Try again. After five wrong tries, you have to wait.'],
  NoFilesOnSharedPhone: [
    403,
    'this file is not saved on a shared phone, because the next person could open it',
    'Use a device of your own.',
  ],
  FormOfAnotherPerson: [
    401,
    'this form was opened before you began to use this phone',
    'Nothing was sent. Open the page again.',
  ],
  InvalidAccessKey: [
    401,
    'this key or screen link has been revoked, has ended, or was not copied correctly',
    'Ask a steward for a new one.',
  ],
  AccessKeyNotAllowed: [
    403,
    'a device’s key, screen link or read key does not open this',
    'A device’s key only raises the alarm. A screen link opens only the wall. A read key is sent as a bearer token, and reads only public data and ' +
      'what /docs marks for it.',
  ],
  DeviceKeyRequired: [403, 'this needs a device’s key', 'A steward can create one on the page of the device’s place.'],
  ForeignOrigin: [
    403,
    'this form did not come from one of our pages',
    'To protect you, it was ignored. Open the page on this site and send it from there.',
  ],
  NotLinked: [
    403,
    'your account is not linked to this community',
    'Ask a steward for an invitation. If your access is being restored, wait for that to take effect.',
  ],
  RoleRequired: [
    403,
    'you do not have the role needed for this',
    'Ask a steward to put you in touch with someone who has it.',
  ],
  NotRepresentative: [403, 'you do not currently represent this party', 'Ask a steward to appoint you.'],
  OperatorOnly: [403, 'only the operator can do this', 'Ask whoever runs the service.'],
  LocalIssuerOff: [403, 'this service is set up to use an outside sign-in provider', 'Get your token there.'],
  RefusedToAll: [
    403,
    'nobody has access to this address',
    'If a link brought you here, tell whoever runs the service.',
  ],
  NotFound: [
    404,
    'this does not exist, or you are not allowed to see it',
    'Check the address, and that you are signed in.',
  ],
  NoSuchRoute: [
    404,
    'there is nothing at this address',
    'Check it for typing errors. The API’s routes are listed at /docs.',
  ],
  MethodNotAllowed: [405, 'this address does not accept this HTTP method', 'See /docs for what each route accepts.'],
  NoSpreadsheet: [404, 'there is no spreadsheet at this address', 'Leave out the ending .csv or .xlsx.'],
  TooManyRows: [
    422,
    'the list is too long for a spreadsheet',
    'The limit is 100,000 rows. Filter the list, or read it page by page.',
  ],
  TooSlow: [408, 'the request took too long to arrive', 'Check your connection and try again.'],
  DownloadAbandoned: [408, 'the connection was closed before the file was ready', 'Start the download again.'],
  TooLarge: [413, 'what you sent is too large', 'Choose a smaller file, or shorten the text.'],
  HeadersTooLarge: [
    431,
    'the request’s headers are too large',
    'Shorten the address or the headers, or clear this site’s cookies.',
  ],
  UnsupportedMediaType: [
    415,
    'this address does not accept data in this format',
    'Send commands as application/json, and files under their own media type rather than as a form.',
  ],
  RebuildUnderWay: [409, 'the views are already being rebuilt', 'Wait for that to finish.'],
  ClockMovesForward: [422, 'the clock only moves forward', 'Choose a later time.'],
  TooManyRequests: [429, 'there have been too many requests from you or your network', 'Wait a while, then try again.'],
  TooManyUploads: [429, 'the service is busy with other files', 'Yours was not read. Send it again in a minute.'],
  TooManyDownloads: [
    429,
    'the service is busy with other large downloads',
    'If some are yours, let them finish. Try again in a minute.',
  ],
  TooManyListeners: [
    503,
    'the service cannot take another connection for live updates',
    'Close any tabs or connections you do not need, or try again later.',
  ],
  IssuerUnavailable: [503, 'your sign-in provider is not responding', 'Try again in a few minutes.'],
  Unavailable: [
    503,
    'the service cannot answer right now',
    'Try again in a moment. If it keeps happening, tell whoever runs the service.',
  ],
});

/** Refuses one field. A form that is shown again marks it, and finds its own wording by `code`. */
export const malformedField = (property: string, problem: string, code?: string) =>
  edgeRejections.MalformedRequest({ problems: [{ property, problem, ...(code && { code }) }] });
