package main

import (
	"fmt"
	"go/ast"
	"slices"
	"strings"
)

// A key-value service is watched where it calls its Raft, and where its clerk returns.

// watchBorder makes the Raft tell us of the calls of Make, Start, Snapshot and CondInstallSnapshot. Our deferred call is the
// first, so it runs after the Raft's own, when the lock is free. The result says whether the file has the lab's Snapshot.
func (f *file) watchBorder() (hasSnapshot bool) {
	for _, decl := range f.tree.Decls {
		function, is := decl.(*ast.FuncDecl)
		if !is || function.Body == nil {
			continue
		}
		params, results := function.Type.Params, function.Type.Results
		call := ""
		switch receiverType(function) + "." + function.Name.Name {
		case ".Make":
			// The Persister may be left out, and optional parameters may follow.
			isChannel := func(one *ast.Field) bool { _, is := one.Type.(*ast.ChanType); return is }
			if nth := slices.IndexFunc(params.List, isChannel); nth >= 0 && results.NumFields() == 1 {
				before := ast.FieldList{List: params.List[:nth]}
				call = fmt.Sprintf("playgroundMaking(%s)(&%s)", f.names(params, "In")[before.NumFields()], f.names(results, "Out")[0])
			}
		case "Raft.Start":
			if params.NumFields() == 1 && f.typesOf(results) == "int int bool" {
				out := f.names(results, "Out")
				call = fmt.Sprintf("playgroundStarting(%s)(&%s, &%s)", f.names(params, "In")[0], out[0], out[2])
			}
		case "Raft.Snapshot":
			if hasSnapshot = f.typesOf(params) == "int []byte"; hasSnapshot {
				call = fmt.Sprintf("playgroundSnapshotting(%s)()", strings.Join(f.names(params, "In"), ", "))
			}
		case "Raft.CondInstallSnapshot":
			if f.typesOf(results) == "bool" {
				call = fmt.Sprintf("playgroundAsked(&%s)", f.names(results, "Out")[0])
			}
		}
		if call != "" {
			f.insert(function.Body.Lbrace+1, " defer "+call+";")
		}
	}
	return hasSnapshot
}

func (f *file) typesOf(list *ast.FieldList) string {
	var types []string
	for nth := 0; list != nil && nth < len(list.List); nth++ {
		field := list.List[nth]
		for range max(len(field.Names), 1) {
			types = append(types, f.source(field.Type.Pos(), field.Type.End()))
		}
	}
	return strings.Join(types, " ")
}

// names returns the name of each parameter or result, and gives one to those that have none.
func (f *file) names(list *ast.FieldList, kind string) (names []string) {
	next := func() string { return fmt.Sprintf("playground%s%d", kind, len(names)) }
	if !list.Opening.IsValid() {
		f.insert(list.Pos(), "(")
		defer f.insert(list.End(), ")")
	}
	for _, field := range list.List {
		if len(field.Names) == 0 {
			f.insert(field.Pos(), next()+" ")
			names = append(names, next())
		}
		for _, name := range field.Names {
			if name.Name != "_" {
				names = append(names, name.Name)
				continue
			}
			f.replace(name.Pos(), name.End(), next())
			names = append(names, next())
		}
	}
	return names
}

func (f *file) watchReturns() {
	for _, decl := range f.tree.Decls {
		if method, is := decl.(*ast.FuncDecl); is && receiverType(method) == "Clerk" {
			for node := range ast.Preorder(method) {
				if _, is := node.(*ast.ReturnStmt); is {
					f.insert(node.Pos(), "playgroundReturning(); ")
				}
			}
		}
	}
}

// watchSelects makes each case of a select call us, which shows whether a handler has left its wait through a timeout.
func (f *file) watchSelects() {
	for node := range ast.Preorder(f.tree) {
		if clause, is := node.(*ast.CommClause); is {
			f.insert(clause.Colon+1, fmt.Sprintf(" playgroundSelected(%d);", f.line(clause.Colon)-f.line(clause.Case)))
		}
	}
}
