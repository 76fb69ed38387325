// Loaded before a process's own code, it keeps that from lowering its priority. In TypeScript it would slow the start.
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';

os.setPriority = () => {};
syncBuiltinESMExports();
