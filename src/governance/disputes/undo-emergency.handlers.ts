// Handles the command that undoes an emergency decision after its vote is annulled.
import { CHARTER_STREAM } from '#community';
import { handles } from '#runtime';
import { UndoDecision } from './dispute.commands.ts';
import { undoEmergencyDecider } from './undo-emergency.ts';

export const serviceCommands = [handles(undoEmergencyDecider, [UndoDecision], { stream: () => CHARTER_STREAM })];
