import type { Visit } from '#web/visit.ts';
import { partyAsObject } from '../lots/naming.ts';

/** For example, `From all of us to Harbour Roofing, 3 May`. */
export const describeRoute = (visit: Visit, from: string, to: string, at: string): string =>
  visit.words.custody.handovers.overview.route({
    giver: partyAsObject(visit, from),
    receiver: partyAsObject(visit, to),
    day: visit.say.day(at),
  });
