/** Test files share a process. Each gets fresh modules, and the real globals and timers. */
import { vi } from 'vitest';

vi.useRealTimers();
vi.unstubAllGlobals();
vi.resetModules();
