// The events, views and processes that register imports add to the registry.
import { registerLayouts } from './layouts.view.ts';
import { enteringMembers } from './register.process.ts';
import { importEvents, registerEvents } from './register.ts';

export const registersEvents = [importEvents, registerEvents] as const;
export const registerViews = [registerLayouts] as const;
export const registerProcesses = [enteringMembers] as const;
