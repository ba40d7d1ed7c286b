package main

import (
	"go/ast"
	"slices"
	"strings"
)

// The names of the Persister's fields. Snapshot is "" if it has none.
type persisterFields struct {
	State    string `json:"state"`
	Snapshot string `json:"snapshot"`
}

func findPersister(files []*file, name string) *persisterFields {
	for _, f := range files {
		fields, has := f.structs()[name]
		if !has {
			continue
		}
		var found persisterFields
		for _, field := range fieldNames(fields) {
			switch strings.ToLower(strings.ReplaceAll(field, "_", "")) {
			case "raftstate":
				found.State = field
			case "snapshot":
				found.Snapshot = field
			}
		}
		if found.State != "" {
			return &found
		}
	}
	return nil
}

// saveToDisk makes each method that changes the Persister wait for the simulator's disk, and write to it.
func (f *file) saveToDisk(persister string, fields persisterFields) {
	for _, method := range f.functions() {
		if receiverType(method) == persister && changesPersister(method, fields) {
			f.begin(method, "%[1]s.playgroundAwaitDisk(); defer %[1]s.playgroundSave()", f.receiver(method))
		}
	}
}

// changesPersister says whether a method assigns to the state or the snapshot of its receiver.
func changesPersister(method *ast.FuncDecl, fields persisterFields) bool {
	if len(method.Recv.List[0].Names) == 0 {
		return false
	}
	receiver := method.Recv.List[0].Names[0]
	isSaved := func(left ast.Expr) bool {
		field, is := left.(*ast.SelectorExpr)
		if !is || field.Sel.Name != fields.State && field.Sel.Name != fields.Snapshot {
			return false
		}
		owner, is := field.X.(*ast.Ident)
		return is && owner.Obj == receiver.Obj
	}
	for node := range ast.Preorder(method.Body) {
		if assignment, is := node.(*ast.AssignStmt); is && slices.ContainsFunc(assignment.Lhs, isSaved) {
			return true
		}
	}
	return false
}
