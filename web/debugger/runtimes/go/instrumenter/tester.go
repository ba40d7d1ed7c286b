package main

import (
	"go/ast"
	"go/token"
	"path"
	"slices"
	"strings"
)

// The lab's tester shares the Raft's package, and does not compile with our labrpc and tester1. Solutions add their own
// code to its files, and reuse its names in theirs. So we remove declarations, by what they use and what uses them.

// The functions that the search calls, directly or through the service.
var constructors = []string{"Make", "StartKVServer", "MakeClerk", "MakeRSM"}

// What a service gets from ../lab/tester1. In a Raft, these names mark the tester's code.
var ofServices = []string{"Tgid", "IService", "TesterClnt", "Clnt", "GRP0", "MaxRaftState", "UseRaftStateMachine", "ServerName"}

type declaration struct {
	file *file
	node ast.Decl
	// The type that it is a method of, or "".
	receiver    string
	names, uses []string
	imports     []*ast.ImportSpec
	// The declaration uses a part of labrpc or tester1 that we lack, directly or through others.
	needsTester bool
	// The declaration is the tester's config, Test or one of its servers.
	isTesterType bool
}

// withoutTester removes the tester, and returns the files that still declare something. usesConfig says that the Raft
// refers to the tester's config.
func withoutTester(files []*file, isService bool) (rest []*file, usesConfig, callsCondInstall bool) {
	var all, roots []*declaration
	isTesters := map[*file]bool{}
	for _, f := range files {
		for _, node := range f.tree.Decls {
			if general, is := node.(*ast.GenDecl); !is || general.Tok != token.IMPORT {
				one := f.readDeclaration(node, isService)
				all = append(all, one)
				isTesters[f] = isTesters[f] || one.isTesterType
				if slices.ContainsFunc(one.names, func(name string) bool { return slices.Contains(constructors, name) }) {
					roots = append(roots, one)
				}
			}
		}
	}
	// Later solutions may still have the method, although their tester never calls it.
	hasTester := slices.ContainsFunc(files, func(f *file) bool { return isTesters[f] })
	callsCondInstall = slices.ContainsFunc(files, func(f *file) bool {
		return isTesters[f] == hasTester && mentions(f.tree, "CondInstallSnapshot")
	})

	ofRaft := reachable(all, roots, func(one *declaration) bool { return !one.isTesterType })
	spreadNeedOfTester(all, ofRaft)
	for _, one := range all {
		if ofRaft[one] || !isTesters[one.file] && !one.needsTester {
			roots = append(roots, one)
		}
	}
	isKept := reachable(all, roots, func(one *declaration) bool { return !one.needsTester })
	for _, one := range all {
		if one.isTesterType && slices.Contains(one.names, "config") {
			usesConfig = slices.ContainsFunc(all, func(user *declaration) bool { return isKept[user] && user.dependsOn(one) })
		}
	}
	for _, f := range files {
		var kept, removed []*declaration
		for _, one := range all {
			if one.file == f && isKept[one] {
				kept = append(kept, one)
			} else if one.file == f {
				removed = append(removed, one)
			}
		}
		if len(kept) > 0 || len(removed) == 0 {
			f.removeDeclarations(kept, removed)
			rest = append(rest, f)
		}
	}
	return rest, usesConfig, callsCondInstall
}

func (f *file) readDeclaration(node ast.Decl, isService bool) *declaration {
	one := &declaration{file: f, node: node}
	var ownName *ast.Ident
	isType := false
	switch node := node.(type) {
	case *ast.FuncDecl:
		if one.receiver, ownName = receiverType(node), node.Name; one.receiver == "" {
			one.names = []string{node.Name.Name}
		}
	case *ast.GenDecl:
		for _, spec := range node.Specs {
			switch spec := spec.(type) {
			case *ast.TypeSpec:
				one.names, isType = append(one.names, spec.Name.Name), true
			case *ast.ValueSpec:
				for _, name := range spec.Names {
					one.names = append(one.names, name.Name)
				}
			}
		}
	}
	var visit func(ast.Node) bool
	visit = func(inner ast.Node) bool {
		switch inner := inner.(type) {
		case *ast.SelectorExpr:
			if spec := f.importOf(inner.X); spec != nil {
				one.imports = append(one.imports, spec)
				one.needsTester = one.needsTester || isLacking(importPath(spec), inner.Sel.Name, isService)
			} else {
				ast.Inspect(inner.X, visit)
			}
			return false
		case *ast.Ident:
			// The parser resolves local names, and those of the same file.
			if inner != ownName && inner.Name != "_" && (inner.Obj == nil || inner.Obj == f.tree.Scope.Lookup(inner.Name)) {
				one.uses = append(one.uses, inner.Name)
			}
		}
		return true
	}
	ast.Inspect(node, visit)
	one.isTesterType = isType && slices.ContainsFunc(one.names, func(name string) bool {
		isInItsFile := name == "Test" && f.name == "test.go"
		return name == "rfsrv" || name == "Rfproxy" || name == "TesterProxy" || isInItsFile || one.needsTester && (name == "config" || name == "Test")
	})
	one.needsTester = one.needsTester || one.isTesterType
	return one
}

// isLacking says whether a name belongs to a package that ../lab replaces, and is missing there.
func isLacking(importPath, name string, isService bool) bool {
	switch path.Base(importPath) {
	case "labrpc":
		return name != "ClientEnd"
	case "tester1":
		return !strings.HasSuffix(name, "Persister") && !strings.Contains(name, "Annotat") && !(isService && slices.Contains(ofServices, name))
	case "kvtest1":
		return name != "IKVClerk"
	}
	return false
}

func (one *declaration) dependsOn(other *declaration) bool {
	return slices.ContainsFunc(other.names, func(name string) bool { return slices.Contains(one.uses, name) })
}

// reachable has the roots, the allowed declarations that they use, and the methods of all those types.
func reachable(all, roots []*declaration, isAllowed func(*declaration) bool) map[*declaration]bool {
	found := map[*declaration]bool{}
	for _, root := range roots {
		found[root] = true
	}
	for queue := slices.Clone(roots); len(queue) > 0; queue = queue[1:] {
		for _, next := range all {
			if !found[next] && isAllowed(next) && (queue[0].dependsOn(next) || slices.Contains(queue[0].names, next.receiver)) {
				found[next], queue = true, append(queue, next)
			}
		}
	}
	return found
}

// spreadNeedOfTester marks the users of each declaration that needs the tester, apart from the Raft's.
func spreadNeedOfTester(all []*declaration, ofRaft map[*declaration]bool) {
	var queue []*declaration
	for _, one := range all {
		if one.needsTester && !ofRaft[one] {
			queue = append(queue, one)
		}
	}
	for ; len(queue) > 0; queue = queue[1:] {
		for _, user := range all {
			if !user.needsTester && !ofRaft[user] && user.dependsOn(queue[0]) {
				user.needsTester, queue = true, append(queue, user)
			}
		}
	}
}

// removeDeclarations also removes the imports that only they have used, since Go refuses an unused import.
func (f *file) removeDeclarations(kept, removed []*declaration) {
	for _, one := range removed {
		f.remove(one.node)
	}
	isUnused := func(spec *ast.ImportSpec) bool {
		uses := func(one *declaration) bool { return slices.Contains(one.imports, spec) }
		return slices.ContainsFunc(removed, uses) && !slices.ContainsFunc(kept, uses)
	}
	f.imports = slices.DeleteFunc(f.imports, isUnused)
	for _, decl := range f.tree.Decls {
		if group, is := decl.(*ast.GenDecl); is && group.Tok == token.IMPORT {
			for _, spec := range group.Specs {
				if isUnused(spec.(*ast.ImportSpec)) && group.Lparen.IsValid() {
					f.remove(spec)
				} else if isUnused(spec.(*ast.ImportSpec)) {
					f.remove(group)
				}
			}
		}
	}
	f.tree.Decls = slices.DeleteFunc(f.tree.Decls, func(node ast.Decl) bool {
		return slices.ContainsFunc(removed, func(one *declaration) bool { return one.node == node })
	})
}
