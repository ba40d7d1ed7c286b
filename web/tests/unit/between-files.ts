/** Test files share a process. Each gets fresh modules without mocks, and the real globals and timers. */
import { inject, vi } from 'vitest';

declare module 'vitest' {
  interface ProvidedContext {
    mocked: string[];
  }
}

for (const module of inject('mocked')) vi.doUnmock(module);
vi.useRealTimers();
vi.unstubAllGlobals();
vi.resetModules();
