export * from './case.events.ts';
export * from './facility.ts';
export * from './lot.events.ts';
export * from './lot.ts';
export * from './movement.events.ts';
export * from './rejections.ts';
export * from './request.events.ts';
export * from './sold-lot.events.ts';
