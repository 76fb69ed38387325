// Three founders with the settings of "A small group", each in their own browser.
import { PRESETS } from '#web/pages/community/founding/presets.ts';
import { browserOf } from './plain-browser.ts';
import { openTown } from './town-builders.ts';

export type SmallGroup = Awaited<ReturnType<typeof openSmallGroup>>;

export async function openSmallGroup(rules: object = {}) {
  const town = await openTown({ rules: { ...PRESETS[0].rules, ...rules } });
  const of = ({ id }: { id: string }) => browserOf(town.service, id);
  const zara = await of(town.zara);
  const oren = await of(town.oren);
  const iva = await of(town.iva);
  return {
    town,
    zara,
    oren,
    iva,
    /** Returns the ids of all members without a sign-in, in the order of their names. */
    async addByName(...names: string[]): Promise<string[]> {
      const { location } = await zara.send('/register/persons', { name: names.join('\n') });
      for (const steward of [oren, iva]) await steward.send(location?.replace(/persons$/, 'confirmation') ?? '');
      const { html } = await zara.open('/register/sign-ins');
      return [...html.matchAll(/\/persons\/([^/]+)\/relinking/g)].map(([, id = '']) => id);
    },
    /** The person opens their link. Returns the step in which a second steward confirms it. */
    async beginSignIn(person: string) {
      const path = `/persons/${person}/relinking`;
      const { code } = (await town.does(town.zara, `POST ${path}`)).body;
      const { person: identity } = (await town.does(town.anybody, `POST ${path}/claim`, { code })).body;
      return async () => {
        await town.does(town.oren, `POST ${path}/confirmation`, { identity });
        await town.passes({ seconds: 0 });
      };
    },
    /** Oren drafts a proposal. Returns its address. */
    async draft(text: object = {}): Promise<string> {
      const draft = { title: 'Tea', prose: 'At four.', measure: { kind: 'resolution' }, ...text };
      return `/proposals/${await town.makes(town.oren, 'POST /proposals', draft)}`;
    },
    async submit(at: string): Promise<void> {
      await town.does(town.oren, `POST ${at}/submission`);
      await town.passes({ seconds: 0 });
    },
    async callVote(at: string): Promise<void> {
      for (const step of ['admission', 'freeze']) await town.does(town.zara, `POST ${at}/${step}`);
      await town.passes({ seconds: 0 });
    },
  };
}
