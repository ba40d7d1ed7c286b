package main

import (
	"fmt"
	"go/ast"
	"maps"
	"slices"
	"strings"
)

// The recorder watches a lab's own tests, so nothing is removed here. The calls go to the type Calls in ../recorder, through
// a variable that each edited package gets.

// A recordedPackage is what the recorder needs of one package. ../instrument.ts describes it.
type recordedPackage struct {
	Problem          string            `json:"problem"`
	Edited           map[string]string `json:"edited"`
	Declarations     []string          `json:"declarations"`
	OwnFiles         []string          `json:"ownFiles"`
	FieldNames       []string          `json:"fieldNames"`
	IsRaft           bool              `json:"isRaft"`
	CallsCondInstall bool              `json:"callsCondInstall"`
}

const nameOfEnd = "func (e *ClientEnd) PlaygroundName() interface{} { return e.endname }"

func prepareRecording(sources map[string]string) *recordedPackage {
	answer := &recordedPackage{Edited: map[string]string{}, Declarations: []string{}, OwnFiles: []string{}, FieldNames: []string{}}
	var files []*file
	for _, name := range slices.Sorted(maps.Keys(sources)) {
		parsed, err := parse(name, sources[name])
		if err != nil {
			answer.Problem = err.Error()
			return answer
		}
		files = append(files, parsed)
	}
	if len(files) == 0 {
		return answer
	}
	if files[0].tree.Name.Name == "labrpc" {
		answer.Problem = recordLabrpc(files)
		answer.Declarations = append(answer.Declarations, nameOfEnd)
	} else {
		answer.recordPackage(files)
	}
	for _, f := range files {
		if len(f.edits) > 0 {
			answer.Edited[f.name] = f.edited()
		}
	}
	return answer
}

func (answer *recordedPackage) recordPackage(files []*file) {
	if found := findMake(files); found != nil {
		answer.IsRaft = found.Fits
		if !found.Fits && strings.HasPrefix(found.packageName, "raft") {
			answer.Problem = "its Make is not the lab's: " + found.Signature
		}
	}
	if files[0].tree.Name.Name == "tester" && !recordForwarding(files) {
		answer.Problem = "its tester differs from the lab's in how it forwards RPCs"
	}
	persister := findPersister(files, "Persister")
	if persister != nil {
		snapshot := "nil"
		if persister.Snapshot != "" {
			snapshot = "p." + persister.Snapshot
		}
		const method = "func (p *Persister) PlaygroundContents() ([]byte, []byte) { return p.%s, %s }"
		answer.Declarations = append(answer.Declarations, fmt.Sprintf(method, persister.State, snapshot))
	}
	for _, f := range files {
		isOfLab := f.isOfLab()
		if !isOfLab {
			answer.OwnFiles = append(answer.OwnFiles, f.name)
		}
		if persister != nil {
			f.recordPersister(*persister)
		}
		if answer.IsRaft && !isOfLab {
			f.watchHandlers()
		}
		if answer.IsRaft {
			f.recordRaft()
		}
		if !answer.IsRaft && !isOfLab && isServicePackage(f.tree.Name.Name) {
			f.recordService()
		}
		for node := range ast.Preorder(f.tree) {
			if answer.IsRaft && !isOfLab {
				f.watchAssignments(node)
				f.recordSelects(node)
			}
			answer.FieldNames = append(answer.FieldNames, namesInStruct(node)...)
			// A Raft may call the method itself, and that is not the service asking.
			if _, isCall := methodCall(node, "CondInstallSnapshot"); isCall && (isOfLab || !answer.IsRaft) {
				answer.CallsCondInstall = true
			}
		}
	}
}

// isOfLab is true of the tester, and of a persister.go to which the solution has added nothing.
func (f *file) isOfLab() bool {
	return f.isOfTester() || f.tree.Scope.Lookup("Persister") != nil && !mentions(f.tree, "Raft")
}

// isOfTester says whether the file declares the tester's config, its Test or one of its servers.
func (f *file) isOfTester() bool {
	return slices.ContainsFunc(f.tree.Decls, func(node ast.Decl) bool { return f.readDeclaration(node, true).isTesterType })
}

// namesInStruct is empty unless the node is a struct. An embedded field goes by the name of its type.
func namesInStruct(node ast.Node) (names []string) {
	body, isStruct := node.(*ast.StructType)
	if !isStruct {
		return nil
	}
	for _, field := range body.Fields.List {
		for _, name := range field.Names {
			names = append(names, name.Name)
		}
		for inner := range ast.Preorder(field.Type) {
			if name, is := inner.(*ast.Ident); is && len(field.Names) == 0 {
				names = append(names, name.Name)
			}
		}
	}
	return names
}

// methodCall recognizes a call such as x.name(…). Case does not count, since the lab has renamed some methods.
func methodCall(node ast.Node, name string) (*ast.CallExpr, bool) {
	call, isCall := node.(*ast.CallExpr)
	if !isCall {
		return nil, false
	}
	method, isMethod := call.Fun.(*ast.SelectorExpr)
	return call, isMethod && strings.EqualFold(method.Sel.Name, name)
}

// recordRaft watches the Raft's interface. Our deferred call is the first, so it runs when the Raft's lock is free.
func (f *file) recordRaft() {
	for _, function := range f.functions() {
		params, results := function.Type.Params, function.Type.Results
		in := func() []string { return f.names(params, "In") }
		out := func() string { return "&" + strings.Join(f.names(results, "Out"), ", &") }
		switch receiverType(function) + "." + function.Name.Name {
		case ".Make":
			if results.NumFields() != 1 {
				continue
			}
			names, persister := in(), "nil"
			applyCh := names[2]
			if f.readMake(function.Type).Persister != nil {
				persister, applyCh = names[2], names[3]
			}
			f.begin(function, "defer playgroundRecorder.Making(%s, %s, %s, %s)(%s)", names[0], names[1], persister, applyCh, out())
		case "Raft.Start":
			if params.NumFields() == 1 && f.typesOf(results) == "int int bool" {
				f.begin(function, "defer playgroundRecorder.Starting(%s, %s)(%s)", f.receiver(function), in()[0], out())
			}
		case "Raft.GetState":
			if f.typesOf(results) == "int bool" {
				f.begin(function, "defer playgroundRecorder.Polling(%s)(%s)", f.receiver(function), out())
			}
		case "Raft.Snapshot":
			if f.typesOf(params) == "int []byte" {
				f.begin(function, "defer playgroundRecorder.Snapshotting(%s, %s)()", f.receiver(function), strings.Join(in(), ", "))
			}
		case "Raft.CondInstallSnapshot":
			if f.typesOf(params) == "int int []byte" && f.typesOf(results) == "bool" {
				f.begin(function, "defer playgroundRecorder.Asking(%s, %s)(%s)", f.receiver(function), strings.Join(in()[1:], ", "), out())
			}
		case "Raft.Kill":
			f.begin(function, "playgroundRecorder.Killing(%s)", f.receiver(function))
		}
	}
}

// recordSelects tells the line of each send in a select, which the runtime cannot.
func (f *file) recordSelects(node ast.Node) {
	block, isBlock := node.(*ast.BlockStmt)
	if !isBlock {
		return
	}
	for _, statement := range block.List {
		choice, isSelect := statement.(*ast.SelectStmt)
		if !isSelect {
			continue
		}
		for _, clause := range choice.Body.List {
			if send, isSend := clause.(*ast.CommClause).Comm.(*ast.SendStmt); isSend && isPlainName(send.Chan) {
				channel, breaks := f.source(send.Chan.Pos(), send.Chan.End()), f.line(choice.Pos())-f.line(send.Pos())
				f.insert(choice.Pos(), fmt.Sprintf("playgroundRecorder.Selecting(%s, %d); ", strings.Join(strings.Fields(channel), ""), breaks))
			}
		}
	}
}

// isPlainName is true of `a` and `a.b.c`, which can be evaluated twice.
func isPlainName(expression ast.Expr) bool {
	if field, isField := expression.(*ast.SelectorExpr); isField {
		return isPlainName(field.X)
	}
	_, isName := expression.(*ast.Ident)
	return isName
}

func (f *file) recordPersister(fields persisterFields) {
	for _, method := range f.functions() {
		if receiverType(method) != "Persister" {
			continue
		}
		if _, isPointer := method.Recv.List[0].Type.(*ast.StarExpr); !isPointer {
			continue
		}
		if changesPersister(method, fields) {
			f.deferLast(method, "playgroundRecorder.Saved("+f.receiver(method)+")")
		} else if method.Name.Name == "Copy" || method.Name.Name == "Checkpoint" {
			f.deferLast(method, "playgroundRecorder.Copied("+f.receiver(method)+")")
		}
	}
}

// deferLast makes a call run before a deferred Unlock, after which other goroutines may run.
func (f *file) deferLast(function *ast.FuncDecl, call string) {
	for _, statement := range function.Body.List {
		if deferred, is := statement.(*ast.DeferStmt); is && mentions(deferred, "Unlock") {
			f.insert(statement.End(), "; defer "+call)
			return
		}
	}
	f.begin(function, "defer %s", call)
}
