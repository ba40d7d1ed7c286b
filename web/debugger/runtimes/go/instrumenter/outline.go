package main

import (
	"go/ast"
	"go/token"
	"maps"
	"slices"
)

// An outline has the facts from which `check` sees whether a part of a lab is begun.
type outline struct {
	Imports      []string              `json:"imports"`
	Declarations []outlinedDeclaration `json:"declarations"`
}

type outlinedDeclaration struct {
	Function        string   `json:"function,omitempty"`
	Method          string   `json:"method,omitempty"`
	IsEmpty         bool     `json:"isEmpty,omitempty"`
	IgnoresArgument bool     `json:"ignoresArgument,omitempty"`
	HasEffect       bool     `json:"hasEffect,omitempty"`
	Calls           []string `json:"calls,omitempty"`
	Members         []string `json:"members,omitempty"`
	Literals        []string `json:"literals,omitempty"`
}

// outlineOf is empty after a syntax error, because a part of the package could not show that something is missing.
func outlineOf(sources map[string]string) *outline {
	empty := outline{Imports: []string{}, Declarations: []outlinedDeclaration{}}
	result := empty

	for _, name := range slices.Sorted(maps.Keys(sources)) {
		f, err := parse(name, sources[name])
		if err != nil {
			return &empty
		}

		for _, spec := range f.imports {
			result.Imports = append(result.Imports, importPath(spec))
		}
		for _, decl := range f.tree.Decls {
			result.Declarations = append(result.Declarations, outlineDeclaration(decl))
		}
	}
	return &result
}

func outlineDeclaration(decl ast.Decl) outlinedDeclaration {
	var result outlinedDeclaration
	ast.Inspect(decl, result.visit)

	function, isFunction := decl.(*ast.FuncDecl)
	if !isFunction || function.Body == nil {
		return result
	}

	if function.Recv == nil {
		result.Function = function.Name.Name
	} else {
		result.Method = function.Name.Name
	}

	result.IsEmpty = len(function.Body.List) == 0
	if parameters := fieldNames(function.Type.Params); len(parameters) > 0 {
		result.IgnoresArgument = !mentions(function.Body, parameters[0])
	}
	return result
}

func (d *outlinedDeclaration) visit(node ast.Node) bool {
	switch node := node.(type) {
	case *ast.CallExpr:
		d.Calls = append(d.Calls, lastName(node.Fun))
	case *ast.SelectorExpr:
		d.Members = append(d.Members, node.Sel.Name)
	case *ast.CompositeLit:
		d.Literals = append(d.Literals, lastName(node.Type))
	}

	d.HasEffect = d.HasEffect || isEffect(node)
	return true
}

// isEffect reports whether a node uses a channel, or assigns to more than a plain variable.
func isEffect(node ast.Node) bool {
	switch node := node.(type) {
	case *ast.SendStmt:
		return true
	case *ast.UnaryExpr:
		return node.Op == token.ARROW
	case *ast.IncDecStmt:
		return isFieldOrElement(node.X)
	case *ast.AssignStmt:
		return slices.ContainsFunc(node.Lhs, isFieldOrElement)
	}
	return false
}

func isFieldOrElement(target ast.Expr) bool {
	_, isVariable := target.(*ast.Ident)
	return !isVariable
}
