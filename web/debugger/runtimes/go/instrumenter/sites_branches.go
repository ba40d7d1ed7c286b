package main

// The sites of if statements, loops, switches and selects.

import (
	"fmt"
	"go/ast"
	"go/token"
	"slices"
)

func isDeclaration(statement ast.Stmt) bool {
	assignment, is := statement.(*ast.AssignStmt)
	return is && assignment.Tok == token.DEFINE
}

// addInHead adds a statement in the head of an if, a for or a switch. Only one statement fits there.
func (n *numbering) addInHead(statement ast.Stmt, in scope) {
	n.insert(statement.Pos(), "func() { ")
	n.addSimple(statement, in)
	n.insert(statement.End(), " }()")
}

// fitsInClosure is false if moving the statement into a function of its own would change what it means.
func fitsInClosure(statement ast.Stmt) bool {
	return statement != nil && !isDeclaration(statement) && !mentions(statement, "recover")
}

func (n *numbering) addIf(statement *ast.IfStmt, in scope) {
	if first := statement.Init; fitsInClosure(first) {
		n.addInHead(first, in)
	} else if first != nil {
		own := n.add("statement", first.Pos(), endOfHead(first), in)
		own.Writes, own.Names = n.writesOf(first)
		own.ReportsFirst = true

		// The declaration may wait forever, so it counts before it runs. A block also fits after an else.
		n.insert(statement.Pos(), "{ "+own.call("Run")+"; ")
		defer n.insert(statement.End(), " }")

		n.addExpressions(first, in.inside(own))
		// The comparison makes the result an untyped boolean, which fits any condition.
		n.insert(statement.Cond.Pos(), fmt.Sprintf("(!%s || %s) == true && ", own.call("Wants"), own.call("Declared", own.Names...)))
	}

	own := n.add("if", statement.Pos(), statement.Body.Lbrace, in)
	in = in.inside(own)
	n.addCondition(statement.Cond, in)
	n.addList(statement.Body.List, in)

	in.isElse = true
	n.addStatement(statement.Else, token.NoPos, in)
}

func (n *numbering) addFor(loop *ast.ForStmt, in scope) {
	hasOwnSite := func(clause ast.Stmt) bool { return fitsInClosure(clause) && n.assignedFields(clause) != "" }
	if hasOwnSite(loop.Init) {
		n.addInHead(loop.Init, in)
	}

	own := n.add("loop", loop.Pos(), loop.Body.Lbrace, in)
	start := loop.Body.Lbrace + 1
	if !in.isInLoop && !countsToLimit(loop) && (waits(loop.Body) || in.function.isGoroutine && loop.Cond == nil) {
		n.insert(start, " "+probe+".NextStep();")
	}
	in = in.inside(own)
	in.isInLoop = true

	// The loop itself stands for the clauses that only set its counters.
	for _, clause := range []ast.Stmt{loop.Init, loop.Post} {
		if clause != nil && !hasOwnSite(clause) {
			n.addExpressions(clause, in)
			own.addLocals(n.targets(clause))
		}
	}

	if loop.Cond == nil {
		own.HasNoCondition = true
		n.insert(start, " "+own.callIfWanted("Iterates", own.Names...)+";")
	} else {
		n.addCondition(loop.Cond, in)
		n.insert(start, " "+n.valuesCall(own, own.Names)+";")
	}

	if hasOwnSite(loop.Post) {
		n.addInHead(loop.Post, in)
	}
	n.addList(loop.Body.List, in)
}

func (s *site) addLocals(targets []ast.Expr) {
	for _, target := range targets {
		if name, is := target.(*ast.Ident); is && name.Name != "_" && !slices.Contains(s.Names, name.Name) {
			s.Writes, s.Names = append(s.Writes, name.Name), append(s.Names, name.Name)
		}
	}
}

func waits(body *ast.BlockStmt) bool {
	for node := range ast.Preorder(body) {
		if receive, is := node.(*ast.UnaryExpr); is && receive.Op == token.ARROW {
			return true
		}
	}
	return mentions(body, "Sleep") || mentions(body, "Wait") || mentions(body, "Lock")
}

// addRange counts how often the loop is reached. Its iterations are passes with the outcome true.
func (n *numbering) addRange(loop *ast.RangeStmt, start token.Pos, in scope) {
	own := n.add("loop", loop.Pos(), loop.Body.Lbrace, in)
	own.HasNoCondition = true
	own.addLocals(n.targets(loop))

	n.insert(start, own.call("Run")+"; ")
	if n.ReadsValues && n.isPure(loop.X) {
		n.insert(start, own.callIfWanted("Ranges", n.oneLine(loop.X))+"; ")
	}
	n.addExpressions(loop.X, in.inside(own))

	body := loop.Body.Lbrace + 1
	isShadowed := slices.ContainsFunc(own.Names, func(name string) bool { return mentions(loop.X, name) })
	if !in.isInLoop && loop.Value == nil && isPlainName(loop.X) && !isShadowed {
		n.insert(body, fmt.Sprintf(" %s.NextStepIfChannel(%s);", probe, n.oneLine(loop.X)))
	}
	n.insert(body, " "+own.callIfWanted("Iterates", own.Names...)+";")

	in.isInLoop = true
	n.addList(loop.Body.List, in.inside(own))
}

// addSwitch takes a switch, a type switch or a select.
func (n *numbering) addSwitch(statement ast.Stmt, body *ast.BlockStmt, start token.Pos, in scope) {
	own := n.add("statement", statement.Pos(), body.Lbrace, in)
	in = in.inside(own)
	n.insert(start, own.call("Run")+"; ")

	hasConditions := false
	switch statement := statement.(type) {
	case *ast.SwitchStmt:
		hasConditions = statement.Tag == nil
		if statement.Init == nil && n.isPure(statement.Tag) {
			n.insert(start, n.valuesCall(own, []string{n.oneLine(statement.Tag)})+"; ")
		}
		n.addSwitchHead(statement.Init, statement.Tag, in)
	case *ast.TypeSwitchStmt:
		n.addSwitchHead(statement.Init, statement.Assign, in)
	}

	for _, clause := range body.List {
		switch clause := clause.(type) {
		case *ast.CaseClause:
			n.addCase(clause, hasConditions, in)
		case *ast.CommClause:
			n.addSelectCase(clause, in)
		}
	}
}

func (n *numbering) addSwitchHead(first ast.Stmt, tag ast.Node, in scope) {
	if fitsInClosure(first) {
		n.addInHead(first, in)
	} else {
		n.addExpressions(first, in)
	}
	n.addExpressions(tag, in)
}

func (n *numbering) addCase(clause *ast.CaseClause, hasConditions bool, in scope) {
	own := n.add("case", clause.Pos(), clause.Colon, in)
	in = in.inside(own)
	for _, value := range clause.List {
		if hasConditions {
			n.addTests(value, false, in)
		} else {
			n.addExpressions(value, in)
		}
	}

	n.insert(clause.Colon+1, " "+own.call("Run")+";")
	n.addList(clause.Body, in)
}

func (n *numbering) addSelectCase(clause *ast.CommClause, in scope) {
	own := n.add("case", clause.Pos(), clause.Colon, in)
	in = in.inside(own)
	n.addExpressions(clause.Comm, in)

	calls := ""
	switch operation := clause.Comm.(type) {
	case *ast.SendStmt:
		// The select may have waited, so only a local variable still has the value that was sent.
		_, isVariable := operation.Value.(*ast.Ident)
		calls = n.sendCalls(own, operation, isVariable)
	case *ast.AssignStmt:
		calls = n.writeCalls(own, operation)
	}

	n.insert(clause.Colon+1, " "+own.call("Run")+"; "+calls+";")
	n.addList(clause.Body, in)
}
