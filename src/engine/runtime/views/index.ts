// The view engine's exports: live projection, rebuilds, reads as of any position, and verification.
export type { BuildProgress } from './build.ts';
export type { BuiltView, FailedBuild } from './build-thread.ts';
export { cursorRejections } from './cursor.ts';
export { LiveViews, openViews, type OpenObligationsAt, type ViewsParts } from './live-views.ts';
export { memoOf } from './memo.ts';
export {
  OBLIGATIONS,
  obligationsView,
  listOpenObligations,
  type ObligationsTables,
  type ObligationsView,
} from './obligations-view.ts';
export { rebuildViews, readViewFileStatuses, type OfflineParts, type OfflineStatus } from './offline.ts';
export { viewsOf, type Registry } from './registry.ts';
export type { ViewStatus } from './serving.ts';
export { verifyViews, type VerifiedView } from './verify.ts';
export { RebuildFailed } from './view-supervisor.ts';
export { ViewsLocked } from './view-directory.ts';
export { isSqliteError } from './view-writer.ts';
export { wordsOf } from '#engine/kernel/search';
export { describeOwnFiles, type DescribedFile } from './own/describe.ts';
export { EVERY_MEMBER, isAlwaysConfidential, OWN_VIEW_PREFIX, toOwnView, type OwnFile } from './own/file.ts';
export { listOwnOfflineParts, OwnProjections } from './own/projections.ts';
