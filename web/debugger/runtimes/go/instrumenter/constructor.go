package main

import (
	"go/ast"
	"path"
	"strings"
)

// A typeName has the import path of its package, or "" for the Raft's own.
type typeName struct {
	Package string `json:"package"`
	Name    string `json:"name"`
}

type constructor struct {
	File      string    `json:"file"`
	Signature string    `json:"signature"`
	Fits      bool      `json:"fits"`
	Labrpc    string    `json:"labrpc"`
	Persister *typeName `json:"persister"`
	Message   *typeName `json:"message"`

	packageName string
	// The compiler's error if the file lacks an import of the lab. Without that import we cannot find the lab's packages.
	missingImport string
}

// findMake reads func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg).
// Some courses leave out the Persister.
func findMake(files []*file) *constructor {
	for _, f := range files {
		for _, decl := range f.tree.Decls {
			if function, is := decl.(*ast.FuncDecl); is && function.Recv == nil && function.Name.Name == "Make" {
				found := f.readMake(function.Type)
				found.Persister = resolveAlias(files, found.Persister)
				return found
			}
		}
	}
	return nil
}

func (f *file) readMake(head *ast.FuncType) *constructor {
	signature := strings.Join(strings.Fields(f.source(head.Pos(), head.End())), " ")
	found := &constructor{File: f.name, Signature: signature, packageName: f.tree.Name.Name}
	for node := range ast.Preorder(head.Params) {
		if qualified, is := node.(*ast.SelectorExpr); is && found.missingImport == "" {
			found.missingImport = f.missingImport(qualified.X)
		}
	}
	var types []ast.Expr
	for _, field := range head.Params.List {
		// A solution of the sharded lab may add its group's id in a way that the lab's tests need not pass.
		if _, isOptional := field.Type.(*ast.Ellipsis); isOptional {
			break
		}
		for range max(len(field.Names), 1) {
			types = append(types, field.Type)
		}
	}
	if len(types) != 3 && len(types) != 4 {
		return found
	}
	peers, isSlice := types[0].(*ast.ArrayType)
	applyCh, isChannel := types[len(types)-1].(*ast.ChanType)
	if !isSlice || !isChannel {
		return found
	}
	end, me := f.pointee(peers.Elt), f.typeName(types[1])
	if end == nil || end.Name != "ClientEnd" || me == nil || *me != (typeName{"", "int"}) {
		return found
	}
	if len(types) == 4 {
		found.Persister = f.pointee(types[2])
	}
	found.Labrpc, found.Message = end.Package, f.typeName(applyCh.Value)
	found.Fits = path.Base(end.Package) == "labrpc" && (len(types) == 3 || found.Persister != nil)
	return found
}

func (f *file) missingImport(qualifier ast.Expr) string {
	name, is := qualifier.(*ast.Ident)
	if !is || name.Name != "labrpc" && name.Name != "tester" || f.importOf(name) != nil {
		return ""
	}
	// A package need not have the name of its folder.
	for _, spec := range f.tree.Imports {
		if strings.Contains(importPath(spec), name.Name) {
			return ""
		}
	}
	return f.positions.Position(name.Pos()).String() + ": undefined: " + name.Name
}

func (f *file) pointee(pointer ast.Expr) *typeName {
	if star, is := pointer.(*ast.StarExpr); is {
		return f.typeName(star.X)
	}
	return nil
}

func (f *file) typeName(named ast.Expr) *typeName {
	switch named := named.(type) {
	case *ast.Ident:
		return &typeName{"", named.Name}
	case *ast.SelectorExpr:
		if spec := f.importOf(named.X); spec != nil {
			return &typeName{importPath(spec), named.Sel.Name}
		}
	}
	return nil
}

// castsCommandToInt looks for a `command.(int)` that panics on another type.
func (f *file) castsCommandToInt() bool {
	isChecked := map[ast.Expr]bool{}
	for node := range ast.Preorder(f.tree) {
		switch node := node.(type) {
		case *ast.AssignStmt:
			isChecked[node.Rhs[0]] = len(node.Lhs) == 2 && len(node.Rhs) == 1
		case *ast.TypeAssertExpr:
			value := strings.ToLower(f.source(node.X.Pos(), node.X.End()))
			isCommand := strings.Contains(value, "command") || strings.Contains(value, "cmd")
			if isCommand && !isChecked[node] && node.Type != nil && f.source(node.Type.Pos(), node.Type.End()) == "int" {
				return true
			}
		}
	}
	return false
}
