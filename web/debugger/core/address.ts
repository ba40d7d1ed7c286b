export const coreAddress = (): URL => new URL('./pkg/raft_debugger_bg.wasm', import.meta.url);
