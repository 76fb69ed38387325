// Two buyers dispute a weight. One case is settled; the other waits for the arbiter when the story ends.
import { actsFor, ARBITER, KEEPERS } from './cast.ts';
import type { Script } from './script.ts';
import { kg } from './stock.ts';

const KEEPER = actsFor('community');
const SECOND_KEEPER = KEEPERS[1] as string;
const SOLD = 'ownership-and-custody';

function takeInSlate(s: Script, name: string, amount: number, provenance: string): void {
  const ours = { owner: '{community}', custodian: '{community}', location: 'Common store', model: 'segregated' };
  const lot = { material: 'roof-slate', quantity: kg(amount), method: 'weighed', provenance, ...ours };
  s.send(KEEPER, 'POST /lots', lot, { save: { [name]: 'id' } });
}

/** Files a weighbridge ticket, and returns the evidence for a statement. */
function ticket(s: Script, by: string, name: string, text: string): string[] {
  s.send(by, 'POST /cases/evidence', undefined, { file: { type: 'text/plain', text }, save: { [name]: 'hash' } });
  return [`{${name}}`];
}

export function settledCase(s: Script): void {
  takeInSlate(s, 'chapel-slate', 500, 'The chapel roof');
  s.send(
    KEEPER,
    'POST /lots/{chapel-slate}/handovers',
    { to: '{roofer}', passes: SOLD },
    { save: { 'chapel-sale': 'events.0.data.transfer', 'chapel-arrival': 'position' } },
  );
  s.pass(1);
  s.send(
    'oren',
    'POST /parties/{roofer}/invitations',
    { scope: ['requests'], until: '2148-12-31T00:00:00Z' },
    { save: { 'noor-invitation': 'invitation', 'noor-code': 'code' } },
  );
  s.accept('noor', 'Noor Haddad');
  const evidence = ticket(s, 'noor', 'roofers-ticket', 'Harbour weighbridge, 5 January 2148\nSlate, net 455 kg\n');
  const statement = 'We paid for 500 kg of slate. The harbour weighbridge shows 455 kg. Please correct the sale.';
  s.send(
    'noor',
    'POST /cases',
    { lot: '{chapel-slate}', transfer: '{chapel-sale}', statement, evidence },
    { save: { 'slate-case': 'id' } },
  );
  s.pass(0.5);
  s.send(KEEPER, 'POST /cases/{slate-case}/statements', {
    statement: 'Our scale showed 500 kg. The slate was on two pallets, and I cannot remember taking them off.',
  });
  s.pass(0.5);
  s.send(ARBITER, 'POST /cases/{slate-case}/opinions', {
    finding: 'upheld',
    reasons: 'Two pallets weigh about 45 kg, and the intake shows no tare. The sale should be corrected to 455 kg.',
  });
  s.send(
    KEEPER,
    'POST /lots/{chapel-slate}/corrections',
    { entry: '{chapel-arrival}', quantity: kg(455), reason: 'The pallets were weighed too, as the arbiter found.' },
    { save: { 'slate-correction': 'id' } },
  );
  s.send(SECOND_KEEPER, 'POST /corrections/{slate-correction}/confirmation', undefined, {
    tell: 'The roofer disputes the weight of some slate. The arbiter finds that the pallets were weighed too, and two keepers correct the sale.',
  });
}

export function openCase(s: Script): void {
  const buyer = actsFor('meridian');
  const offer = '/lots/{school-slate}/offers/{school-sale}';
  takeInSlate(s, 'school-slate', 800, 'The old school');
  s.send(
    KEEPER,
    'POST /lots/{school-slate}/offers',
    { to: '{meridian}', passes: SOLD },
    { save: { 'school-sale': 'id' } },
  );
  s.pass(0.5);
  s.send(buyer, `POST ${offer}/acceptance`, { arrived: kg(710) }, { for: '{meridian}' });
  s.send(KEEPER, `POST ${offer}/explanation`, {
    agrees: false,
    explanation: 'It was 800 kg when it left, without pallets.',
  });
  s.pass(0.2);
  const evidence = ticket(s, buyer, 'meridians-ticket', 'Meridian depot, 7 January 2148\nSlate, net 710 kg\n');
  const statement = 'Only 710 kg reached our depot, but you invoiced us for 800 kg. We ask you to accept our weight.';
  s.send(
    buyer,
    'POST /cases',
    { lot: '{school-slate}', transfer: '{school-sale}', statement, evidence },
    { save: { 'school-case': 'id' } },
  );
  s.pass(0.2);
  s.send(
    KEEPER,
    'POST /cases/{school-case}/statements',
    { statement: 'I weighed it twice, without pallets. Their lorry stopped at their other yard on the way.' },
    {
      tell: 'Meridian says that a load of slate arrived 90 kg short. Both sides have spoken, and the arbiter has yet to rule.',
    },
  );
}
