// The example ends five days before its next council meeting. This holds that meeting, up to the middle of a vote.
import { readConfig } from '#app/config.ts';
import { Operator } from '#cli/operator.ts';
import { ServiceClient } from '#cli/service-client.ts';
import { Person, told } from '../support/person.ts';

export interface Example {
  readonly url: string;
  readonly data: string;
}

const PRESENT = 48;
const VOTED = 31;

function assertAccepted(response: Parameters<typeof told>[0]): void {
  if (!response.ok) throw new Error(`the vote in the room was refused: ${told(response)}`);
}

/** Returns the meeting's id. */
export async function startRoomVote({ url, data }: Example): Promise<string> {
  const operator = new Operator(readConfig(['--data', data], {}), new ServiceClient(url));
  const signIn = async (person: string) => new Person(url, await operator.requestTokenFor(person, `token-${person}`));
  const steward = await signIn(operator.firstFounder);
  const rowsOf = async (path: string): Promise<Record<string, string>[]> => (await steward.reads(path)).body.rows;
  const meeting = (await rowsOf('/sessions')).find(({ title }) => title === 'First council meeting of the year');
  const proposal = (await rowsOf('/proposals')).find(({ title }) => title === 'A footbridge over the inlet');
  if (!meeting || !proposal) throw new Error('the example has no council meeting about a footbridge');
  const { key: session = '', beginsAt = '' } = meeting;
  const present = (await rowsOf(`/members?limit=${PRESENT}`)).map(({ person = '' }) => person);

  await operator.moveClock(beginsAt);
  assertAccepted(await steward.posts(`/sessions/${session}/opening`));
  for (const person of present) assertAccepted(await steward.puts(`/sessions/${session}/attendance/${person}`, {}));
  assertAccepted(await steward.posts(`/proposals/${proposal['key']}/room-vote`, { session, textRevision: 1 }));
  for (const person of present.slice(0, VOTED)) {
    const voter = await signIn(person);
    assertAccepted(await voter.puts(`/proposals/${proposal['key']}/ballot`, { choice: 'yes' }));
  }
  return session;
}
