// What the registry takes of registers: events and processes.
import { enteringMembers } from './register.process.ts';
import { importEvents, registerEvents } from './register.ts';

export const registersEvents = [importEvents, registerEvents] as const;
export const registerProcesses = [enteringMembers] as const;
