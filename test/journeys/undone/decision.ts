// A council's records wait, lapse, are disowned, taken back and annulled. Proposals about people fail, or wait.
import { openHall, type Hall } from '../../governance/council/hall.ts';
import { browserOf } from '../../support/plain-browser.ts';
import type { Scene } from './scene.ts';

/** A person's own data has the entries about them. */
const OWN_DATA = /^\/my-page\/data/;
const TEXTS = /^\/my-page\/data|\/revisions\b/;

/** Zara records, as three to two, that something is sold. Rui is to do it. */
async function recordsSale(h: Hall, session: string, thing: string) {
  const text = `Sell the ${thing} for 1 euro`;
  const marks = h.councillors.map(({ id }, n) => [`votes.${id}`, n < 3 ? 'yes' : 'no']);
  const typed = { question: 'new', effect: 'once', text, who: h.rui.id, due: '2199-07-19' };
  const zara = await browserOf(h.service, h.zara.id);
  await zara.send(`/sessions/${session}/council-votes`, { ...typed, ...Object.fromEntries(marks) });
  const { rows } = await h.reads<{ rows: { key: string }[] }>(h.zara, `/proposals?search=${thing}`);
  const at = `/proposals/${rows[0]?.key}`;
  const { record } = await h.reads(h.zara, `${at}/council-vote`);
  return { at, answers: (who: Hall['zara'], how: string) => h.does(who, `POST ${at}/council-vote/${how}`, { record }) };
}

async function annuls(h: Hall, at: string) {
  const claim = { irregularity: 'roll', affected: 3, remedy: 'annul', reasons: 'So.' };
  const dispute = `${at}/disputes/${await h.makes(h.mara, `POST ${at}/disputes`, claim)}`;
  await h.passes({ hours: 1 });
  const { lot } = await h.reads<{ lot: { arbiters: string[] } }>(h.mara, dispute);
  for (const judge of h.members.filter(({ id }) => lot.arbiters.includes(id)))
    await h.tries(judge, `POST ${dispute}/opinions`, { finding: 'upheld', reasons: 'That is so.' });
  await h.passes({ minutes: 1 });
}

async function proposes(h: Hall, title: string, measure: object) {
  const proposal = await h.makes(h.mara, 'POST /proposals', {
    ...(await h.text('members', measure)),
    title,
    prose: 'It is time.',
  });
  await h.does(h.mara, `POST /proposals/${proposal}/submission`);
  await h.does(h.zara, `POST /proposals/${proposal}/admission`);
  return proposal;
}

export const decision: Scene = async (stage) => {
  const h = await stage.open((argv) =>
    openHall({ contest: { close: { days: 2 } }, disputes: { arbiters: 1, ruling: { days: 3 } } }, argv),
  );
  await stage.admit({ noor: h.noor, rui: h.rui });
  await recordsSale(h, await h.metOnPaper(), 'barge');
  const grant = await h.opens(
    await proposes(h, 'A member becomes a guardian', { kind: 'grant-role', person: h.rui.id, role: 'guardian' }),
  );
  await h.votes(grant, [h.zara, h.oren, h.iva, h.noor, h.paz], 'no');
  await h.passes({ days: 32 });

  const expulsion = await proposes(h, 'A member is expelled', { kind: 'expel-member', person: h.rui.id });
  await proposes(h, 'A member is no longer a steward', { kind: 'recall-role', person: h.paz.id, role: 'steward' });
  const called = { council: true, title: 'Council', place: 'Kitchen', beginsAt: h.in({ minutes: 10 }) };
  const session = await h.makes(h.zara, 'POST /sessions', called);
  await h.passes({ minutes: 15 });
  await h.does(h.zara, `POST /sessions/${session}/opening`);
  await (await recordsSale(h, session, 'truck')).answers(h.oren, 'confirmation');
  await (await recordsSale(h, session, 'crane')).answers(h.iva, 'disowning');
  await (await recordsSale(h, session, 'forklift')).answers(h.zara, 'withdrawal');
  const press = await recordsSale(h, session, 'press');
  for (const one of [h.oren, h.iva]) await press.answers(one, 'confirmation');
  await h.passes({});
  await annuls(h, press.at);
  await h.opens(expulsion);

  const sale = 'Sell the \\w+ for 1 euro';
  await stage.expectTruth({
    undone: [
      { told: new RegExp(`(Decided|We agreed[^:]*):\\W*${sale}|${sale}\\W*(Carried|Agreed|Passed)`) },
      { told: new RegExp(`${sale} \\|.*It passed`) },
      {
        told: new RegExp(
          `${sale}[^.]{0,40}(Waiting for a steward|support|to be admitted)|(support|admit)[^.]{0,20}${sale}`,
          'i',
        ),
      },
      {
        told: new RegExp(`responsible: Rui|Task: Rui|Rui, by|2199-|July 2199|"who":"${h.rui.id}`),
        histories: OWN_DATA,
      },
      // The text of a proposal says what it would do, and its revisions are its history.
      { told: /(?<!would do |passes[:,] )(Rui|A member) is expelled/, histories: TEXTS },
      {
        told: /(Paz|A member) is no longer a steward(?!\.)|(Rui|A member) becomes a guardian(?!\.)/,
        histories: TEXTS,
      },
    ],
    searches: ['euro', 'Rui'],
    standing: [
      [
        /\/minutes$/,
        /Not confirmed yet: Sell the truck.*Does not count: Sell the crane.*Does not count: Sell the press/,
      ],
      [/\/minutes$/, /Does not count: Sell the barge/],
      [/^\/sessions\/[^/]+$/, /truck for 1 euro Recorded, but not confirmed/],
      [/^\/agreements\/[^/]+$/, /Recorded, but does not count: Sell the barge/],
      [/^\/agreements \(API\)/, /"vote":"annulled"/],
      [/^\/search/, /Rui – proposed expulsion/],
      [/^email$/, /Rui – proposed expulsion/],
    ],
  });
};
