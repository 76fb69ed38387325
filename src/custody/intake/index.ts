// The intake commands, events, view and checks that pages use.
export * from './improbable.ts';
export * from './intake.commands.ts';
export * from './intake.events.ts';
export * from './rejections.ts';
export * from './yard.view.ts';
