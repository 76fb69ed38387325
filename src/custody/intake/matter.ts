// An open matter records that material moved although its entry was refused. It changes no quantity, and stays open
// until somebody records what was done about it.
import { communityRejections } from '#community';
import { accept, decider, defined, ignoreUnknown, quantity, refuse, type Act } from '#kernel';
import type { Material } from '../lots/material.ts';
import { occurredAtField } from '../movements/movement.ts';
import type { OpenMatter, ResolveMatter } from './intake.commands.ts';
import type { MatterEvent } from './intake.events.ts';
import { intakeRejections as rejections } from './rejections.ts';

export const matterStream = (matter: string): string => `open-matter-${matter}`;

type Matter = 'absent' | 'open' | 'resolved';

export const openMatterDecider = decider<MatterEvent, Matter>()({
  name: 'open-matter',
  initial: 'absent',
  evolve(state, { type }) {
    if (type === 'MatterOpened') return 'open';
    return type === 'MatterResolved' ? 'resolved' : ignoreUnknown(state, type);
  },
  decide: {
    /** The lot and the party are not validated, because a wrong one may be the reason why the entry was refused. */
    OpenMatter(command: OpenMatter, _, act: Act & { readonly material: Material }) {
      const {
        kind,
        material,
        quantity: { amount, unit },
        lot,
        party,
        typedParty,
        refusal,
        occurredAt,
      } = command;
      if (act.material.status === 'absent')
        return refuse(communityRejections.NotInTheCatalogue({ materials: [material] }));
      const entry = {
        kind,
        material,
        quantity: quantity(amount, unit),
        ...defined({ lot, party, typedParty }),
        ...occurredAtField(occurredAt, act.now),
      };
      return accept({ type: 'MatterOpened', data: { matter: act.newId(), ...entry, refusal } });
    },

    ResolveMatter({ matter, resolution }: ResolveMatter, state: Matter) {
      if (state === 'absent') return refuse(rejections.NoSuchMatter());
      if (state === 'resolved') return refuse(rejections.MatterResolvedAlready());
      return accept({ type: 'MatterResolved', data: { matter, resolution } });
    },
  },
});
