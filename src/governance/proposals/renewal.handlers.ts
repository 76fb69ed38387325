// Handles the commands that announce and end a protocol with an expiry date.
import { CHARTER_STREAM } from '#community';
import { handles } from '#runtime';
import { AnnounceSunset, EndProtocol } from './proposal.commands.ts';
import { sunsetDecider } from './renewal.ts';

export const serviceCommands = [
  handles(sunsetDecider, [AnnounceSunset, EndProtocol], { stream: () => CHARTER_STREAM }),
];
