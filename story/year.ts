// A year of the community of 2147 and the week after it, as lines of a play file.
import { rulesTravel } from './adoption.ts';
import { carnival, ratification, sabotage, summit, yearsEnd } from './autumn.ts';
import { filterHall } from './choices.ts';
import { dashboards } from './dashboards.ts';
import { documentary } from './documentaries.ts';
import { forgotten } from './erasure.ts';
import { planCarnival } from './gatherings.ts';
import { holdTheGates } from './network.ts';
import { newYear } from './new-year.ts';
import { afterwards, aModelForOthers, theCarnival, theLastDay, theSabotage, theTown, theVote } from './scenes.ts';
import { Script } from './script.ts';
import { firstRefusals, sovereigntyVote, summer } from './spring.ts';
import { chronicle } from './stories.ts';
import { founding, lateWinter, members } from './winter.ts';
import { planCouncil } from './council.ts';

export function year(): string {
  const s = new Script('2147-01-01T00:00:00Z', { timed: true, seed: 2147 });
  s.comment('A year of the community of 2147. Made by story/write.ts; play it with: npm run story');
  founding(s);
  members(s);
  lateWinter(s);
  theTown(s);
  sovereigntyVote(s);
  firstRefusals(s);
  theVote(s);
  planCouncil(s);
  summer(s);
  filterHall(s);
  sabotage(s);
  theSabotage(s);
  summit(s);
  holdTheGates(s);
  planCarnival(s);
  carnival(s);
  theCarnival(s);
  chronicle(s);
  ratification(s);
  yearsEnd(s);
  afterwards(s);
  rulesTravel(s);
  aModelForOthers(s);
  forgotten(s);
  newYear(s);
  dashboards(s);
  documentary(s);
  theLastDay(s);
  // Anybody can take a checkpoint, and ask for proof that the log has only grown.
  s.send(undefined, 'GET /record/checkpoint');
  s.send(undefined, 'GET /record/consistency?from=1000&to=2000', undefined, { answer: { from: 1000, to: 2000 } });
  return s.text();
}
