// How the API names ids, states and quantities.
import { TextWithInlineCode } from '../fields.tsx';

const NAMING = [
  [
    'Ids',
    'A command returns the `id` of what it created, and that row has it as `key`. Everywhere else an id is named after ' +
      'its kind or role: `lot`, `proposal`, `owner`. Materials and protocols have codes that you choose.',
    'Some rows have no `key`: members have `person`, and parties, invitations, facilities and runs have `party`, ' +
      '`invitation`, `facility` and `run`. A register import returns `import`, and evidence its `hash`.',
  ],
  [
    'States',
    '`state`, in a row and as a list’s filter.',
    '`status` for the community and members. `standing` for parties, your own ballot and delegation chains; a hold’s is a boolean.',
  ],
  [
    'Quantities',
    '`{"amount": "120.5", "unit": "KGM"}` in commands and events. In a row, `amount` and `unit` are fields of the row ' +
      'itself. An amount is an exact decimal in a string, never a number. The units are `KGM`, `TNE`, `GRM`, `LTR`, `MTQ` and `H87` (pieces).',
    '`/balances`, corrections, quotas and yield accounts have a `quantity` object in their rows. `/dashboard` has bare amounts. Calls for help and pledges count in integers.',
  ],
  [
    'Events',
    'The feed, its `types` filter and the record name an event in full: `custody.lot-registered.v1`.',
    'A command’s response uses the short name: `LotRegistered`.',
  ],
  [
    'Times',
    'Instants are in UTC, and days in the community’s time zone. `position` counts events in the log, and a row’s ' +
      '`since` is the position of its last change.',
    '`frozenAt`, `pollsClosedAt`, `canvassedAt`, `enactedAt` and `doneAt` are positions where they are numbers. `since` is a time where it is a string, as in `/sign-ins`.',
  ],
] as const;

export const NamingTable = () => (
  <table class="start-naming">
    <thead>
      <tr>
        <th scope="col">What</th>
        <th scope="col">The rule</th>
        <th scope="col">Where routes differ</th>
      </tr>
    </thead>
    <tbody>
      {NAMING.map(([what, ...cells]) => (
        <tr>
          <th scope="row">{what}</th>
          {cells.map((text) => (
            <td>
              <TextWithInlineCode text={text} />
            </td>
          ))}
        </tr>
      ))}
    </tbody>
  </table>
);
