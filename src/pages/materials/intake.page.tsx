import type { CustodyTables } from '../../custody/index.ts';
import { Field, Mend, PostForm, Select } from '../kit/form.tsx';
import { partiesNamed } from '../kit/members.ts';
import type { Visit } from '../visit.ts';
import { INTAKE_UNITS } from './intake.form.ts';

/** Who can have or own it, of those that a yard deals with every day. */
function holders(visit: Visit): readonly (readonly [id: string, name: string])[] {
  const { community, viewer, words: { materials: { intake } } } = visit;
  return [
    ...(community ? [[community.community, intake.us] as const] : []),
    ...partiesNamed(visit, 'facility').map(({ id, name }) => [id, name] as const),
    ...(viewer.person === undefined ? [] : [[viewer.person, intake.me] as const]),
  ];
}

export function IntakePage({ visit, tables }: { readonly visit: Visit; readonly tables: CustodyTables }) {
  const { words: { materials: { intake: words, title }, units }, viewer, query, say } = visit;
  const materials = [...tables.material.scan()].map(({ key, name }) => [key, name] as const).toSorted(([, a], [, b]) => a.localeCompare(b, say.language));
  const parties = holders(visit);
  return (
    <>
      <a class="back" href="/lots">{title}</a>
      <h1>{words.headline[0]} <b>{words.headline[1]}</b></h1>
      {!viewer.member ? <p class="big">{words.membersOnly}</p> : materials.length === 0 ? <p class="big">{words.noMaterial} <a href="/materials/new">{words.newMaterial}</a></p> : (
        <>
          <Mend visit={visit} labels={{ material: words.material, amount: words.amount, location: words.location, provenance: words.provenance }} />
          <PostForm action="/lots" class="proposing">
            <Select visit={visit} name="material" label={words.material} value={query['material']} options={[['', words.choose], ...materials]} />
            <Field visit={visit} name="amount" label={words.amount} inputMode="decimal" required autocomplete="off" />
            <Select visit={visit} name="unit" label={words.unit} options={INTAKE_UNITS.map((unit) => [unit, units[unit]('', true).trim()] as const)} />
            <Field visit={visit} name="provenance" label={words.provenance} hint={words.provenanceHint} required maxLength={1_000} />
            <Select visit={visit} name="custodian" label={words.custodian} options={parties} />
            <Field visit={visit} name="location" label={words.location} hint={words.locationHint} required maxLength={200} />
            <Select visit={visit} name="owner" label={words.owner} options={parties} />
            <div class="acts"><button class="btn">{words.act}</button></div>
            <p class="soft">{words.next} <a href="/materials/new">{words.newMaterial}</a></p>
          </PostForm>
        </>
      )}
    </>
  );
}

export function NewMaterialPage({ visit }: { readonly visit: Visit }) {
  const { words: { materials: { intake: words, title } } } = visit;
  return (
    <>
      <a class="back" href="/materials">{title}</a>
      <h1><b>{words.newMaterial}</b></h1>
      <Mend visit={visit} labels={{ name: words.name, wasteCode: words.wasteCode }} />
      <PostForm action="/materials" class="proposing">
        <Field visit={visit} name="name" label={words.name} required maxLength={200} autocomplete="off" />
        <Field visit={visit} name="wasteCode" label={words.wasteCode} hint={words.wasteCodeHint} autocomplete="off" />
        <div class="acts"><button class="btn">{words.enter}</button></div>
      </PostForm>
    </>
  );
}
