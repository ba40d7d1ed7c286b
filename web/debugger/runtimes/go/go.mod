// Only for vet, tests and editors: each overlay.ts rewrites the import paths for the student's module.
// The folders patches, rawnode, selfcheck and sim only compile inside Go itself or inside a library.
module playground

go 1.24
