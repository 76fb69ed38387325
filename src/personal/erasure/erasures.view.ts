// A view of each person's erasure status.
import type { ErasureEvent, MembershipEvent } from '#community';
import { instantOf, type Recorded } from '#kernel';
import { oneOf, temporal, view, type RowsOf } from '#runtime';

type ErasureState = 'requested' | 'dropped' | 'erased';

const tables = {
  /** Keyed by person. `by` and `at` describe the latest step. */
  erasure: temporal({ state: oneOf<ErasureState>(), by: 'text', at: 'instant' }, [['state']]),
};

type Rows = RowsOf<typeof tables>;

const setErasureState =
  (state: ErasureState) =>
  ({ data: { person, by }, time }: Recorded<ErasureEvent>, { erasure }: Rows): void => {
    erasure.put(person, { state, by, at: instantOf(time) });
  };

function clearErasure({ data: { person } }: Recorded<MembershipEvent>, { erasure }: Rows): void {
  if (erasure.current(person)) erasure.close(person);
}

export const erasuresView = view<ErasureEvent | MembershipEvent>()({
  name: 'erasures',
  version: 1,
  tables,
  project: {
    ErasureRequested: setErasureState('requested'),
    ErasureRequestDropped: setErasureState('dropped'),
    PersonErased: setErasureState('erased'),
    MembershipApplied: clearErasure,
    RefusalAppealed: clearErasure,
    MemberAdmitted: clearErasure,
    MemberReadmitted: clearErasure,
  },
});
