// Every way of shutting somebody out, or of taking something from view, as people do it.
import { randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { CONTACT_KEY, deriveContactCode } from '#community';
import { attachmentIdOf } from '#governance/deliberation/attachment.ts';
import { after, instantOf, type Duration } from '#kernel';
import { addPicture } from '../../chronicle/media/pictures.ts';
import type { Somebody } from '../../support/person.ts';
import { Browser, browserOf } from '../../support/plain-browser.ts';
import { call, dataOf } from '../../support/requests.ts';
import type { ServiceHere } from '../../support/service.ts';
import { newPin, SharedBrowser } from '../../support/shared-phone.ts';
import type { TestTown } from '../../support/town.ts';
import { until } from '../../support/until.ts';

export interface Stage {
  readonly town: TestTown;
  /** It is another service after the restore, at the same address. */
  here(): ServiceHere;
  /** Waits until the views show everything. */
  passes(time: Duration): Promise<number>;
}

interface Door {
  shut(): Promise<unknown>;
  isOpen(): Promise<boolean>;
}

const answers = async ({ town }: Stage, who: Pick<Somebody, 'token'>, path: string): Promise<boolean> =>
  (await call(town.url, 'GET', path, who)).status === 200;

const shows = async ({ town }: Stage, who: Somebody, path: string, text: string): Promise<boolean> =>
  JSON.stringify((await town.tries(who, `GET ${path}`)).body).includes(text);

const isSignedIn = async (browser: Browser): Promise<boolean> => (await browser.open('/my-page')).status === 200;

async function enact({ town, passes }: Stage, measure: object): Promise<void> {
  const proposal = await town.callsVote({ title: 'As told', measure });
  await passes({});
  for (const founder of town.founders) await town.does(founder, `PUT /proposals/${proposal}/ballot`, { choice: 'yes' });
  for (let day = 0; day < 10; day += 1) {
    await passes({ days: 1 });
    if ((await town.does(town.zara, `GET /proposals/${proposal}`)).body['state'] === 'enacted') return;
  }
  throw new Error(`${JSON.stringify(measure)} was not enacted`);
}

async function giveAddress({ town, here }: Stage, who: Somebody, address: string): Promise<void> {
  const { contact } = dataOf(await town.does(who, 'PUT /my-page/contact', { address }));
  const code = deriveContactCode(here().service.stores.secrets.key(CONTACT_KEY), String(contact));
  await town.does(who, 'POST /my-page/contact/confirmation', { code });
}

async function relink({ town }: Stage, person: string): Promise<void> {
  const path = `/persons/${person}/relinking`;
  const { code } = (await town.does(town.zara, `POST ${path}`)).body;
  const { person: identity } = (await town.does(town.anybody, `POST ${path}/claim`, { code })).body;
  await town.does(town.oren, `POST ${path}/confirmation`, { identity });
}

async function suspend({ town }: Stage, person: string): Promise<void> {
  const path = `/members/${person}/suspension`;
  const { position } = (await town.does(town.zara, `POST ${path}`, { ground: 'harassment', reasons: 'Shouted.' })).body;
  await town.does(town.oren, `POST ${path}/confirmation`, { motion: position });
}

/** Each sets up what the backup will hold. */
export const WAYS: Record<string, (stage: Stage) => Promise<Door>> = {
  async 'a sign-out'({ town, here }) {
    const browser = await browserOf(here(), (await town.member('Ada')).id);
    const stolen = SharedBrowser.with(town.url, browser.cookie);
    return { shut: () => browser.send('/sign-out'), isOpen: () => isSignedIn(stolen) };
  },

  async 'ended tokens'(stage) {
    const ben = await stage.town.member('Ben');
    return { shut: () => stage.town.does(ben, 'DELETE /tokens'), isOpen: () => answers(stage, ben, '/my-page') };
  },

  async 'a first PIN'({ town, here }) {
    const browser = await browserOf(here(), (await town.member('Cem')).id);
    const before = SharedBrowser.with(town.url, browser.cookie);
    return { shut: () => browser.send('/phone/sharing', newPin('1357')), isOpen: () => isSignedIn(before) };
  },

  async 'a changed PIN'({ town, here }) {
    const [dora, eli] = [await town.member('Dora'), await town.member('Eli')];
    const phone = await SharedBrowser.of(here(), { [dora.id]: '1357', [eli.id]: '2468' });
    return {
      async shut() {
        await phone.unlock(dora.id, '1357');
        await phone.submit('/my-page/phone', '/my-page/phone/pin', { pin: '1357', ...newPin('8642') });
      },
      async isOpen() {
        await phone.unlock(dora.id, '1357');
        return (await phone.reader()) === dora.id;
      },
    };
  },

  async 'a removed address'(stage) {
    const fay = await stage.town.member('Fay');
    await giveAddress(stage, fay, 'fay@old.example');
    return {
      shut: () => stage.town.does(fay, 'DELETE /my-page/contact'),
      isOpen: () => shows(stage, fay, '/my-page/notices', 'fay@old.example'),
    };
  },

  async 'a new address'(stage) {
    const gus = await stage.town.member('Gus');
    await giveAddress(stage, gus, 'gus@old.example');
    return {
      shut: () => giveAddress(stage, gus, 'gus@new.example'),
      isOpen: () => shows(stage, gus, '/my-page/notices', 'gus@old.example'),
    };
  },

  async 'a revoked calendar'(stage) {
    const { town } = stage;
    const { id, url } = (await town.does(town.iva, 'POST /my-page/calendar/addresses', {})).body;
    return {
      shut: () => town.does(town.iva, `DELETE /my-page/calendar/addresses/${String(id)}`),
      isOpen: async () => (await fetch(String(url), { method: 'HEAD' })).ok,
    };
  },

  async 'a revoked key'(stage) {
    const { town } = stage;
    const { id, secret } = (await town.does(town.zara, 'POST /access-keys', { kind: 'read', name: 'Depot' })).body;
    return {
      shut: () => town.does(town.zara, `DELETE /access-keys/${String(id)}`),
      isOpen: () => answers(stage, { token: String(secret) }, '/balances'),
    };
  },

  async 'a revoked invitation'(stage) {
    const { town } = stage;
    const invitation = String((await town.does(town.zara, 'POST /invitations')).body['invitation']);
    return {
      shut: () => town.does(town.zara, `DELETE /invitations/${invitation}`),
      isOpen: () => shows(stage, town.zara, '/invitations', invitation),
    };
  },

  async 'a replaced identity'(stage) {
    const hal = await stage.town.member('Hal');
    return {
      async shut() {
        await relink(stage, hal.id);
        await stage.passes({ days: 7 });
      },
      // A fresh token, as an external issuer would give to the old account.
      async isOpen() {
        const { issuer, stores } = stage.here().service;
        const token = await issuer!.mint(hal.id, randomUUID(), after(instantOf(stores.clock.now()), { minutes: 1 }));
        return answers(stage, token, '/my-page');
      },
    };
  },

  async 'a stopped relinking'(stage) {
    const { town } = stage;
    const ida = await town.member('Ida');
    await town.does(town.zara, `POST /persons/${ida.id}/relinking`);
    return {
      shut: () => town.does(ida, `DELETE /persons/${ida.id}/relinking`),
      isOpen: () => shows(stage, town.zara, '/relinkings', ida.id),
    };
  },

  async 'a resignation'(stage) {
    const jo = await stage.town.member('Jo');
    return {
      shut: () => stage.town.does(jo, 'POST /membership/resignation'),
      isOpen: () => shows(stage, stage.town.zara, `/members/${jo.id}`, '"status":"member"'),
    };
  },

  async 'a suspension'(stage) {
    const kai = await stage.town.member('Kai', ['keeper']);
    return {
      shut: () => suspend(stage, kai.id),
      isOpen: async () => !(await shows(stage, stage.town.zara, `/members/${kai.id}`, '"status":"suspended"')),
    };
  },

  async 'an expulsion'(stage) {
    const lou = await stage.town.member('Lou');
    return {
      shut: () => enact(stage, { kind: 'expel-member', person: lou.id }),
      isOpen: () => shows(stage, stage.town.zara, `/members/${lou.id}`, '"status":"member"'),
    };
  },

  async 'a role that was laid down'(stage) {
    const max = await stage.town.member('Max', ['keeper']);
    return {
      shut: () => stage.town.does(max, 'POST /roles/keeper/resignation'),
      isOpen: () => shows(stage, max, `/members/${max.id}`, '"keeper"]'),
    };
  },

  async 'a recall'(stage) {
    const nia = await stage.town.member('Nia', ['keeper']);
    return {
      shut: () => enact(stage, { kind: 'recall-role', role: 'keeper', person: nia.id }),
      isOpen: () => shows(stage, nia, `/members/${nia.id}`, '"keeper"]'),
    };
  },

  async 'a removed representative'(stage) {
    const { town } = stage;
    const party = await town.party('external', 'Glassworks');
    const invited = { scope: ['requests'], until: '2148-01-01T00:00:00.000Z' };
    const { invitation, code } = (await town.does(town.zara, `POST /parties/${party}/invitations`, invited)).body;
    const acceptance = `POST /invitations/${String(invitation)}/acceptance`;
    const person = String((await town.does(town.anybody, acceptance, { code, name: 'Oda' })).body['person']);
    return {
      shut: () => town.does(town.zara, `DELETE /parties/${party}/representatives/${person}`),
      isOpen: () => shows(stage, town.zara, `/parties/${party}`, person),
    };
  },

  async 'an expelled party'(stage) {
    const party = await stage.town.party('external', 'Scrap Brothers');
    return {
      shut: () => enact(stage, { kind: 'expel-party', party }),
      isOpen: async () => !(await shows(stage, stage.town.zara, `/parties/${party}`, '"expelled"')),
    };
  },

  async 'an erasure'(stage) {
    const { town } = stage;
    const pia = await town.member('Pia');
    return {
      shut: async () =>
        town.does({ id: '', token: await stage.here().operatorToken() }, 'POST /erasures', { person: pia.id }),
      isOpen: async () =>
        (await shows(stage, town.zara, `/members/${pia.id}`, 'Pia')) || answers(stage, pia, '/my-page'),
    };
  },

  async 'a removed attachment'(stage) {
    const { town } = stage;
    const { hash } = (await town.oren.brings('A payslip', 'text/plain')).body as { hash: string };
    const text = { title: 'A scale', prose: 'See the offer.', measure: { kind: 'resolution' } };
    const proposal = await town.makes(town.oren, 'POST /proposals', text);
    const path = `/proposals/${proposal}/attachments`;
    await town.does(town.oren, `POST ${path}`, { hash, name: 'Offer.txt' });
    return {
      shut: () => town.does(town.oren, `DELETE ${path}/${attachmentIdOf(proposal, hash)}`),
      isOpen: () => answers(stage, town.iva, `/evidence/${hash}`),
    };
  },

  async 'an erased person’s file'(stage) {
    const { town } = stage;
    const una = await town.member('Una');
    const { hash } = (await una.brings('An identity card', 'text/plain')).body as { hash: string };
    const isStored = () => existsSync(join(stage.here().data, 'evidence', hash.slice(0, 2), hash));
    return {
      async shut() {
        await town.does({ id: '', token: await stage.here().operatorToken() }, 'POST /erasures', { person: una.id });
        await until(() => !isStored());
      },
      isOpen: () => Promise.resolve(isStored()),
    };
  },

  async 'a withdrawn picture'({ town }) {
    const path = `/media/${await addPicture(town.url, town.zara)}`;
    const { withdrawal } = (await town.does(town.zara, `GET ${path}`)).body;
    const headers = { authorization: `Bearer ${town.zara.token}` };
    return {
      shut: () => town.does(town.anybody, `POST ${new URL(String(withdrawal)).pathname}`, {}),
      isOpen: async () => (await fetch(`${town.url}${path}/file`, { method: 'HEAD', headers })).ok,
    };
  },

  async 'a withdrawn story'(stage) {
    const { town } = stage;
    const path = `/stories/${await town.makes(town.zara, 'POST /stories', { title: 'Glass', text: 'Quim took it.' })}`;
    await town.does(town.zara, `POST ${path}/publication`);
    return {
      shut: () => town.does(town.zara, `POST ${path}/withdrawal`, { reason: 'It names somebody.' }),
      isOpen: () => shows(stage, town.anybody, path, 'Quim'),
    };
  },

  async 'comments that were withdrawn, edited or hidden'(stage) {
    const { zara, oren, iva, makes, does } = stage.town;
    const proposal = await makes(iva, 'POST /proposals', {
      title: 'Tea',
      prose: 'Hot.',
      measure: { kind: 'resolution' },
    });
    const path = `/proposals/${proposal}/comments`;
    await does(iva, `POST /proposals/${proposal}/submission`);
    const comment = async () => `${path}/${await makes(oren, `POST ${path}`, { text: 'Rui steals.' })}`;
    const [withdrawn, edited, hidden] = [await comment(), await comment(), await comment()];
    const reader = await stage.town.member('Sol');
    return {
      async shut() {
        await does(oren, `DELETE ${withdrawn}`);
        await does(oren, `PUT ${edited}`, { text: 'Tea is missing.' });
        await does(zara, `POST ${hidden}/hiding`, { reason: 'It accuses somebody.' });
      },
      isOpen: () => shows(stage, reader, path, 'Rui'),
    };
  },

  async 'words about an incident that were withdrawn or corrected'(stage) {
    const { zara, oren, makes, does } = stage.town;
    const report = await makes(oren, 'POST /sabotage', { newPlace: 'Weir', statement: 'Teo cut it.' });
    await stage.passes({});
    const [{ key } = { key: '' }] = (await does(oren, 'GET /incidents')).body['rows'] as { key: string }[];
    const path = `/incidents/${key}`;
    const { position } = (await does(oren, `POST ${path}/notes`, { text: 'Teo has a saw.' })).body;
    await does(oren, `POST ${path}/closure`, { cause: 'Teo.' });
    return {
      async shut() {
        await does(oren, `DELETE ${path}/notes/${String(position)}/text`);
        await does(oren, `DELETE /sabotage/${report}/statement`);
        await does(oren, `PUT ${path}/closure`, { cause: 'Unknown.' });
      },
      isOpen: async () => (await shows(stage, zara, path, 'Teo')) || shows(stage, zara, `/sabotage/${report}`, 'Teo'),
    };
  },

  async 'corrected minutes'(stage) {
    const { zara, oren, makes, does } = stage.town;
    const meeting = { title: 'On Uma', heldOn: '2147-02-01', agreements: [{ text: 'Sweep' }] };
    const path = `/sessions/${await makes(zara, 'POST /sessions/past', meeting)}`;
    const agree = async () =>
      `${path}/agreements/${await makes(zara, `POST ${path}/agreements`, { text: 'Uma pays' })}`;
    const [corrected, struck] = [await agree(), await agree()];
    return {
      async shut() {
        await does(zara, `PUT ${path}/title`, { title: 'On a debt' });
        await does(zara, `PUT ${corrected}`, { text: 'She pays' });
        await does(zara, `DELETE ${struck}`);
      },
      isOpen: async () => (await shows(stage, oren, path, 'Uma')) || shows(stage, oren, '/agreements', 'Uma'),
    };
  },
};
