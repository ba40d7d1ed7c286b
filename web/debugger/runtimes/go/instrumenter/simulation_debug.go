package main

// Debug switches such as `const Debug = false`. The code that they guard is made quiet, so that a print may take a lock
// or run a loop, and a seed still gives the same run with and without it.

import (
	"go/ast"
	"go/token"
	"regexp"
	"slices"
	"strings"
)

// Names such as noDebug mean the opposite.
var negativeName = regexp.MustCompile(`^(no|disable|skip|suppress)|(off|disabled)$`)

func isDebugName(name string) bool {
	name = strings.ToLower(name)
	return strings.Contains(name, "debug") && !negativeName.MatchString(name)
}

func (f *file) turnOnDebugSwitches() (switches []placedName) {
	for _, decl := range f.tree.Decls {
		group, is := decl.(*ast.GenDecl)
		if !is {
			continue
		}
		for _, spec := range group.Specs {
			values, is := spec.(*ast.ValueSpec)
			if !is || len(values.Names) != 1 || len(values.Values) != 1 || !isDebugName(values.Names[0].Name) {
				continue
			}
			name, value := values.Names[0], values.Values[0]
			switch text := f.source(value.Pos(), value.End()); {
			case text == "false":
				f.replace(value.Pos(), value.End(), "true")
			// In a group, a 0 is more likely the first of several log levels.
			case text == "0" && len(group.Specs) == 1 && strings.EqualFold(name.Name, "debug"):
				f.replace(value.Pos(), value.End(), "1")
			default:
				continue
			}
			switches = append(switches, f.placeOfName(name))
		}
	}
	return switches
}

func isDebugSwitch(expression ast.Expr) bool {
	switch expression := ast.Unparen(expression).(type) {
	case *ast.Ident:
		return isDebugName(expression.Name)
	case *ast.SelectorExpr:
		return isDebugName(expression.Sel.Name)
	}
	return false
}

// meansDebugIsOn matches conditions such as `Debug`, `Debug > 0` and `Debug && level > 2`.
func (f *file) meansDebugIsOn(condition ast.Expr) bool {
	binary, is := ast.Unparen(condition).(*ast.BinaryExpr)
	if !is {
		return isDebugSwitch(condition)
	}
	switch binary.Op {
	case token.LAND:
		return f.meansDebugIsOn(binary.X) || f.meansDebugIsOn(binary.Y)
	case token.GTR, token.GEQ:
		return isDebugSwitch(binary.X)
	case token.EQL:
		return isDebugSwitch(binary.X) && !f.isOff(binary.Y)
	case token.NEQ:
		return isDebugSwitch(binary.X) && f.isOff(binary.Y)
	}
	return false
}

// holdsIfDebugIsOff matches conditions such as `!Debug`, `Debug == 0` and `!Debug || level < 2`.
func (f *file) holdsIfDebugIsOff(condition ast.Expr) bool {
	switch condition := ast.Unparen(condition).(type) {
	case *ast.UnaryExpr:
		return condition.Op == token.NOT && isDebugSwitch(condition.X)
	case *ast.BinaryExpr:
		switch condition.Op {
		case token.LOR:
			return f.holdsIfDebugIsOff(condition.X) || f.holdsIfDebugIsOff(condition.Y)
		case token.LSS, token.LEQ:
			return isDebugSwitch(condition.X)
		case token.EQL:
			return isDebugSwitch(condition.X) && f.isOff(condition.Y)
		}
	}
	return false
}

func (f *file) isOff(value ast.Expr) bool {
	text := f.source(value.Pos(), value.End())
	return text == "0" || text == "false"
}

// quietDebugBlock handles `if Debug { ... }`.
func (f *file) quietDebugBlock(statement *ast.IfStmt) {
	body := statement.Body
	if len(body.List) == 0 || !f.meansDebugIsOn(statement.Cond) || mayJumpOut(body) {
		return
	}
	f.callAtStart(body, "SimBeginQuiet()")
	f.insert(body.Rbrace, "; "+simRuntime+".SimEndQuiet() ")
}

// mayJumpOut also counts panic, after which an added statement would keep the block from ending its function.
func mayJumpOut(block *ast.BlockStmt) bool {
	for node := range ast.Preorder(block) {
		switch node := node.(type) {
		case *ast.ReturnStmt, *ast.BranchStmt:
			return true
		case *ast.ForStmt:
			if node.Cond == nil {
				return true
			}
		}
	}
	return mentions(block, "panic")
}

// quietDebugFunction handles a function that starts with `if !Debug { return }`.
func (f *file) quietDebugFunction(function *ast.FuncDecl) {
	if function.Body == nil || len(function.Body.List) == 0 {
		return
	}
	guard, is := function.Body.List[0].(*ast.IfStmt)
	if !is || guard.Else != nil || len(guard.Body.List) != 1 || !f.holdsIfDebugIsOff(guard.Cond) {
		return
	}
	if _, returns := guard.Body.List[0].(*ast.ReturnStmt); returns {
		f.insert(guard.End(), "; "+simRuntime+".SimBeginQuiet(); defer "+simRuntime+".SimEndQuiet()")
	}
}

var printName = regexp.MustCompile(`(?i)^(d?print|d?log|debug|trace|info|warn)(f|ln)?$`)

// isPrint matches a statement such as `log.Printf(...)`, and the declaration of a function such as DPrintf.
func isPrint(node ast.Node) bool {
	switch node := node.(type) {
	case *ast.FuncDecl:
		return printName.MatchString(node.Name.Name) && mentions(node, "Printf")
	case *ast.ExprStmt:
		call, isCall := node.X.(*ast.CallExpr)
		if !isCall {
			return false
		}
		switch callee := call.Fun.(type) {
		case *ast.Ident:
			return printName.MatchString(callee.Name)
		case *ast.SelectorExpr:
			if strings.HasPrefix(callee.Sel.Name, "Fprint") {
				return mentions(call, "Stderr") || mentions(call, "Stdout")
			}
			return printName.MatchString(callee.Sel.Name)
		}
	}
	return false
}

// quietClockInPrints keeps a printed time from changing the next reading, which may be a random seed.
func (f *file) quietClockInPrints() {
	ast.Inspect(f.tree, func(node ast.Node) bool {
		if !isPrint(node) {
			return true
		}
		ast.Inspect(node, func(inner ast.Node) bool {
			selector, is := inner.(*ast.SelectorExpr)
			if is && slices.Contains([]string{"Now", "Since", "Until"}, selector.Sel.Name) {
				if spec := f.importOf(selector.X); spec != nil && importPath(spec) == "time" {
					f.insert(selector.Sel.Pos(), "Sim")
				}
			}
			_, isFunction := inner.(*ast.FuncLit)
			return !isFunction
		})
		return false
	})
}
