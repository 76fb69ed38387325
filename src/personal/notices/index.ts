// Notices: the emails that tell people what is happening.
export * from './addressing.ts';
export * from './letters.ts';
export * from './notice.ts';
export * from './notices.process.ts';
export * from './notices.queries.ts';
export * from './notices.view.ts';
export * from './notice-mailer.ts';
export * from './unsubscribing.ts';
export * from './requested-letters.ts';
export * from './mailboxes.ts';
