// The proposer takes a vote back to correct a typo, until somebody else has voted.
import { afterAll, beforeAll, describe, expect, jest, test } from '@jest/globals';
import { provisionalBallotDecider } from '#governance/paper-votes/provisional.ts';
import { roundsChecked } from '../../support/case-file.ts';
import { told, type Person, type Townsperson } from '../../support/person.ts';
import { browserOf } from '../../support/plain-browser.ts';
import { differingViews } from '../../support/rebuilt.ts';
import type { TestTown } from '../../support/town.ts';
import { openTown } from '../../support/town-builders.ts';

describe('in a town', () => {
  let town: TestTown;
  let oren: Townsperson;
  let iva: Townsperson;
  beforeAll(async () => {
    town = await openTown({ rules: { canvass: { days: 1 }, enteredBallots: true, token: { days: 365 } } });
    ({ oren, iva } = town);
  });
  afterAll(() => town.close());

  const text = { title: 'Pain the shed', prose: 'In green.', measure: { kind: 'resolution' } };
  const drafted = () => town.makes(oren, 'POST /proposals', text);
  async function called(proposal: string): Promise<string> {
    await town.does(oren, `POST /proposals/${proposal}/submission`);
    const { textRevision } = await read(proposal);
    for (const step of ['admission', 'freeze'])
      await town.does(town.zara, `POST /proposals/${proposal}/${step}`, { textRevision });
    await town.passes({});
    return proposal;
  }
  async function opened(draft?: string): Promise<string> {
    const proposal = await called(draft ?? (await drafted()));
    await town.passes({ days: 3 });
    return proposal;
  }
  const takesBack = (proposal: string, who: Person = oren) => who.posts(`/proposals/${proposal}/correction`);
  const votes = (proposal: string, who: Person = iva) => who.puts(`/proposals/${proposal}/ballot`, { choice: 'yes' });
  const read = async (proposal: string) => (await oren.reads(`/proposals/${proposal}`, await town.head())).body;

  test('the proposal is withdrawn, and its linked copy is corrected and voted on, but not taken back again', async () => {
    const old = await opened();
    await votes(old, oren);
    expect(told(await takesBack(old, town.zara))).toBe('403 NotTheProposer');
    const copy = (await takesBack(old)).body.id;
    expect(await read(old)).toMatchObject({ state: 'withdrawn', correctedBy: copy });
    expect(await read(copy)).toMatchObject({ ...text, state: 'draft', proposer: oren.id, corrects: old });
    expect([told(await votes(old)), told(await takesBack(old))]).toEqual(['409 VotingNotOpen', '409 WrongPhase']);

    await town.does(oren, `POST /proposals/${copy}/revisions`, { ...text, title: 'Paint the shed' });
    await opened(copy);
    expect(told(await takesBack(copy))).toBe('409 TakenBackBefore');
    for (const founder of town.founders) await votes(copy, founder);
    await town.passes({ days: 9 });
    expect([(await read(old)).state, (await read(copy)).state]).toEqual(['withdrawn', 'enacted']);
    expect(await roundsChecked(oren, copy)).toEqual(['ballots']);
  });

  test('a vote that is called but not yet open can be taken back, and never opens', async () => {
    const old = await called(await drafted());
    expect((await takesBack(old)).status).toBe(200);
    await town.passes({ days: 4 });
    expect((await read(old)).state).toBe('withdrawn');
  });

  test('the copy keeps the files', async () => {
    const draft = await drafted();
    const { hash } = (await oren.brings('Paint: £40', 'text/plain')).body;
    await town.does(oren, `POST /proposals/${draft}/attachments`, { hash, name: 'Quote.txt' });
    const taken = await takesBack(await opened(draft));
    const { body } = await iva.reads(`/proposals/${taken.body.id}/attachments`, taken);
    expect(body.rows).toMatchObject([{ name: 'Quote.txt' }]);
  });

  test('somebody else’s ballot stops it, unless they withdraw it', async () => {
    const proposal = await opened();
    await votes(proposal);
    expect(told(await takesBack(proposal))).toBe('409 SomebodyHasVoted');
    await iva.deletes(`/proposals/${proposal}/ballot`);
    expect((await takesBack(proposal)).status).toBe(200);
  });

  test('so does a provisional ballot that was stored before the first one was flagged', async () => {
    const proposal = await opened();
    const newcomer = await town.member('Nils');
    const { decide } = provisionalBallotDecider;
    const cast = decide.CastProvisionalBallot;
    const earlier: typeof cast = (command, state, context) => cast(command, state, { ...context, isFirstClaim: false });
    const unflagged = jest.spyOn(decide, 'CastProvisionalBallot').mockImplementation(earlier);
    await town.does(newcomer, `PUT /proposals/${proposal}/provisional-ballot`, { choice: 'no', grounds: 'In time.' });
    expect(unflagged).toHaveBeenCalled();
    unflagged.mockRestore();
    expect(told(await takesBack(proposal))).toBe('409 SomebodyHasVoted');
  });

  test('a proposal that requires the old one waits for the copy, which cannot require it in turn', async () => {
    const old = await opened();
    const dependent = await opened(await town.makes(oren, 'POST /proposals', { ...text, requires: [old] }));
    const copy = (await takesBack(old)).body.id;
    await town.refuses('RequiredInACircle', oren, `POST /proposals/${copy}/revisions`, {
      ...text,
      requires: [dependent],
    });
    for (const founder of town.founders) await votes(dependent, founder);
    await town.passes({ days: 9 });
    expect((await read(dependent)).state).not.toMatch(/enact/);
    await opened(copy);
    for (const founder of town.founders) await votes(copy, founder);
    await town.passes({ days: 9 });
    await town.passes({ days: 1 });
    expect([(await read(copy)).state, (await read(dependent)).state]).toEqual(['enacted', 'enacted']);
  });

  test('a polling station stops it', async () => {
    const proposal = await opened();
    await town.opensHall(proposal, await town.member('Mira'), await town.member('Ola'));
    expect(told(await takesBack(proposal))).toBe('409 VoteCannotBeTakenBack');
  });

  describe('a ballot that arrives at the same moment', () => {
    /** `slow` is decided first, and appended only after `fast` has been answered. */
    async function race(slow: () => ReturnType<typeof votes>, fast: () => ReturnType<typeof votes>) {
      const { log } = town.service.service.stores;
      const append = log.append.bind(log);
      let overtaking: string | undefined;
      const held = jest.spyOn(log, 'append').mockImplementation(async (request: Parameters<typeof append>[0]) => {
        if (request.metadata.actor === 'system') return append(request);
        held.mockRestore();
        overtaking = told(await fast());
        return append(request);
      });
      return [told(await slow()), overtaking];
    }

    test('stops it, if the ballot is appended first', async () => {
      const proposal = await opened();
      expect(
        await race(
          () => takesBack(proposal),
          () => votes(proposal),
        ),
      ).toEqual(['409 SomebodyHasVoted', '200 BallotCast']);
      expect((await read(proposal)).state).toBe('voting');
    });

    test('is refused, if it is appended second', async () => {
      const proposal = await opened();
      expect(
        await race(
          () => votes(proposal),
          () => takesBack(proposal),
        ),
      ).toEqual(['409 VotingNotOpen', expect.stringMatching(/^200/)]);
    });

    test('stops it if a steward enters it for a member without a sign-in, even before it is confirmed', async () => {
      const added = await town.makes(town.zara, 'POST /register/persons', { name: 'Rosa' });
      const { body } = await oren.reads(`/register/imports/${added}/persons`, await town.head());
      for (const steward of [oren, iva]) await town.does(steward, `POST /register/imports/${added}/confirmation`);
      await town.passes({ days: 31 });
      const proposal = await opened();
      const enters = () => iva.puts(`/proposals/${proposal}/ballot-entries/${body.rows[0].person}`, { choice: 'no' });
      expect(await race(() => takesBack(proposal), enters)).toEqual(['409 SomebodyHasVoted', '200 BallotEntered']);
    });

    test('stops it even if it is provisional, from somebody who is not on the roll', async () => {
      const proposal = await opened();
      const newcomer = await town.member('Noor');
      const claims = () =>
        newcomer.puts(`/proposals/${proposal}/provisional-ballot`, { choice: 'no', grounds: 'I joined in time.' });
      expect(await race(() => takesBack(proposal), claims)).toEqual([
        '409 SomebodyHasVoted',
        '200 ProvisionalBallotCast',
      ]);
    });
  });

  test('the pages offer it only to the proposer and only until somebody votes, and link both proposals', async () => {
    const his = await browserOf(town.service, oren.id);
    const hers = await browserOf(town.service, iva.id);
    const voted = await opened();
    const old = await opened();
    await votes(voted);
    const offers = async (who: typeof his, id: string) =>
      (await who.open(`/proposals/${id}`)).text.includes('Take the vote back');
    expect([await offers(his, old), await offers(hers, old), await offers(his, voted)]).toEqual([true, false, false]);

    const { location } = await his.send(`/proposals/${old}/correction`);
    const { correctedBy: copy } = await read(old);
    expect(location).toContain(`/proposals/${copy}/`);
    expect((await his.open(location ?? '')).html).toContain('value="Pain the shed"');
    const before = await hers.open(`/proposals/${old}`);
    const after = await hers.open(`/proposals/${copy}`);
    expect(before.text).toContain('The vote was taken back to correct the text');
    expect(before.text).toContain('It was withdrawn.');
    expect(before.html).toContain(`href="/proposals/${copy}"`);
    expect(after.html).toContain(`href="/proposals/${old}"`);
    expect((await his.open(`/proposals/${old}/receipt`)).location).toBe(`/proposals/${old}`);
    await called(copy);
    expect((await hers.open(`/proposals/${copy}`)).text).not.toContain('It was withdrawn.');
    expect(await differingViews(town.service.data)).toEqual([]);
  });
});
