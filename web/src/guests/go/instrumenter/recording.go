package main

import (
	"fmt"
	"go/ast"
	"go/token"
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
		answer.Declarations = append(answer.Declarations, "func (e *ClientEnd) PlaygroundName() interface{} { return e.endname }")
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
		isOfLab := f.isOfTester() || f.tree.Scope.Lookup("Persister") != nil && !mentions(f.tree, "Raft")
		if !isOfLab {
			answer.OwnFiles = append(answer.OwnFiles, f.name)
		}
		if persister != nil {
			f.recordPersister(*persister)
		}
		if answer.IsRaft {
			f.recordRaft()
		}
		for node := range ast.Preorder(f.tree) {
			if answer.IsRaft && !isOfLab {
				f.watchAssignments(node)
			}
			answer.FieldNames = append(answer.FieldNames, namesInStruct(node)...)
			// A Raft may call the method itself, and that is not the service asking.
			if _, isCall := methodCall(node, "CondInstallSnapshot"); isCall && (isOfLab || !answer.IsRaft) {
				answer.CallsCondInstall = true
			}
		}
	}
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

// The functions of labrpc without which a recording would mislead.
var neededOfLabrpc = []string{
	"ClientEnd.Call", "Network.Connect", "Network.Enable", "Network.AddServer", "Network.DeleteServer", "Service.dispatch",
	".MakeService",
}

// recordLabrpc returns why this labrpc cannot be recorded, or "".
func recordLabrpc(files []*file) string {
	isRecorded := map[string]bool{}
	for _, f := range files {
		for _, function := range f.functions() {
			name := receiverType(function) + "." + function.Name.Name
			if name == "Network.ProcessReq" {
				name = "Network.processReq"
			}
			isRecorded[name] = f.recordInLabrpc(name, function)
		}
	}
	needed := neededOfLabrpc
	// Only a request that has crossed a socket must be recognized in the network. Of others, we would just see a loss later.
	if slices.ContainsFunc(files, func(f *file) bool { return mentions(f.tree, "callf") }) {
		needed = append(slices.Clone(needed), "Network.processReq")
	}
	for _, name := range needed {
		if !isRecorded[name] {
			return "its labrpc differs from the lab's in " + strings.TrimPrefix(name, ".")
		}
	}
	return ""
}

// recordInLabrpc returns whether the function is one that we watch, and has the form that we know.
func (f *file) recordInLabrpc(name string, function *ast.FuncDecl) bool {
	params := function.Type.Params
	// The format has the receiver first, and then the parameters.
	watch := func(count int, format string) bool {
		if params.NumFields() != count {
			return false
		}
		args := []any{""}
		if function.Recv != nil {
			args[0] = f.receiver(function)
		}
		for _, param := range f.names(params, "In") {
			args = append(args, param)
		}
		f.begin(function, format, args...)
		return true
	}
	switch name {
	case "Network.Connect":
		return watch(2, "defer playgroundRecorder.Connected(%[1]s, %[2]s, %[3]s)")
	case "Network.Enable":
		return watch(2, "defer playgroundRecorder.Enabled(%[2]s, %[3]s)")
	case "Network.AddServer":
		return watch(2, "playgroundRecorder.AddingServer(%[1]s, %[2]s)")
	case "Network.DeleteServer":
		return watch(1, "defer playgroundRecorder.DeletedServer(%[1]s, %[2]s)")
	case "Network.Reliable", "Network.LongDelays", "Network.LongReordering":
		return watch(1, "defer playgroundRecorder.Set"+function.Name.Name+"(%[2]s)")
	case ".MakeService":
		return watch(1, "playgroundRecorder.MakingService(%[2]s)")
	case "ClientEnd.Call":
		if f.typesOf(function.Type.Results) != "bool" || !f.recordSending(function) {
			return false
		}
		return watch(3, "defer playgroundRecorder.Calling(%[1]s.endname, %[2]s, %[3]s)(&"+f.names(function.Type.Results, "Out")[0]+")")
	case "Network.processReq":
		return f.recordRouting(function)
	case "Server.dispatch":
		if request := requestOf(function); request != "" && mentions(function, "dispatchf") {
			f.begin(function, "defer playgroundRecorder.Delivering(%[1]s.replyCh, %[1]s.args)()", request)
		}
	case "Service.dispatch":
		return f.recordHandling(function)
	}
	return false
}

// requestOf names the parameter of type reqMsg, or is "".
func requestOf(function *ast.FuncDecl) string {
	for _, param := range function.Type.Params.List {
		if name, is := param.Type.(*ast.Ident); is && name.Name == "reqMsg" && len(param.Names) == 1 {
			return param.Names[0].Name
		}
	}
	return ""
}

// recordSending watches `req.replyCh = …`, and from 2026 also the bytes in `e.callf(end, method, bytes)`.
func (f *file) recordSending(call *ast.FuncDecl) (isFound bool) {
	for node := range ast.Preorder(call.Body) {
		if forward, is := methodCall(node, "callf"); is && len(forward.Args) == 3 {
			f.insert(forward.Args[2].Pos(), "playgroundRecorder.Forwarding(")
			f.insert(forward.Args[2].End(), ")")
		}
		assignment, is := node.(*ast.AssignStmt)
		if !is {
			continue
		}
		if field, is := assignment.Lhs[0].(*ast.SelectorExpr); is && field.Sel.Name == "replyCh" {
			f.insert(assignment.End(), fmt.Sprintf("; playgroundRecorder.Sending(%s)", f.source(field.Pos(), field.End())))
			isFound = true
		}
	}
	return isFound
}

// recordRouting watches `enabled, servername, server, … := rn.readEndnameInfo(req.endname)`.
func (f *file) recordRouting(function *ast.FuncDecl) bool {
	request := requestOf(function)
	for _, statement := range function.Body.List {
		assignment, is := statement.(*ast.AssignStmt)
		if !is || assignment.Tok != token.DEFINE || len(assignment.Lhs) < 3 || request == "" {
			continue
		}
		if _, reads := methodCall(assignment.Rhs[0], "readEndnameInfo"); reads {
			const call = "; playgroundRecorder.Routing(%[1]s.replyCh, %[1]s.endname, %[1]s.svcMeth, %[1]s.args, %[2]s, %[3]s != nil)"
			f.insert(assignment.End(), fmt.Sprintf(call, request, assignment.Lhs[0], assignment.Lhs[2]))
			return true
		}
	}
	return false
}

// recordHandling watches `function.Call([]reflect.Value{receiver, args, reply})`.
func (f *file) recordHandling(function *ast.FuncDecl) bool {
	request := requestOf(function)
	for node := range ast.Preorder(function.Body) {
		call, is := methodCall(node, "Call")
		if !is || len(call.Args) != 1 || request == "" {
			continue
		}
		if values, is := call.Args[0].(*ast.CompositeLit); is && len(values.Elts) == 3 {
			handler := call.Fun.(*ast.SelectorExpr).X
			f.insert(handler.Pos(), "playgroundRecorder.Handler(")
			f.insert(handler.End(), fmt.Sprintf(", %[1]s.replyCh, %[1]s.svcMeth, %[1]s.args)", request))
			return true
		}
	}
	return false
}
