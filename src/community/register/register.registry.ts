// The events, views and processes that register imports add to the registry.
import { registerLayoutsView } from './layouts.view.ts';
import { memberImportProcess } from './register.process.ts';
import { importEvents, registerEvents } from './register.ts';

export const registersEvents = [importEvents, registerEvents] as const;
export const registerViews = [registerLayoutsView] as const;
export const registerProcesses = [memberImportProcess] as const;
