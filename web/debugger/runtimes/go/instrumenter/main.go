// The instrumenter prepares one package of a lab for the search, with Go's own parser.
//
// It reads a request as JSON from standard input, writes the response to standard output, and touches no file.
// ../instrument.ts describes both. No edit changes a line number.
package main

import (
	"encoding/json"
	"fmt"
	"go/ast"
	"go/token"
	"maps"
	"os"
	"slices"
)

type request struct {
	Sources   map[string]string `json:"sources"`
	System    string            `json:"system"`
	IsRaft    bool              `json:"isRaft"`
	Persister string            `json:"persister"`
	// Both only in the build of a key-value service.
	IsBelowService bool `json:"isBelowService"`
	IsService      bool `json:"isService"`

	HasRawNode bool `json:"hasRawNode"`

	// A request for a simulation only needs Sources besides.
	Simulation *simulationRequest `json:"simulation"`
	// So does one for the recorder.
	IsRecording bool `json:"isRecording"`
	// And one for an outline.
	WantsOutline bool `json:"wantsOutline"`
	// And one for the sites of `show`.
	Probing *probingRequest `json:"probing"`
}

type builtFile struct {
	Name         string `json:"name"`
	Plain        string `json:"plain"`
	Instrumented string `json:"instrumented"`
	IsOwn        bool   `json:"isOwn"`
}

type response struct {
	Name              string               `json:"name"`
	SyntaxErrors      map[string]string    `json:"syntaxErrors"`
	Files             map[string]builtFile `json:"files"`
	Imports           []string             `json:"imports"`
	Structs           map[string][]string  `json:"structs"`
	DependsOnSystem   bool                 `json:"dependsOnSystem"`
	Make              *constructor         `json:"make"`
	Persister         *persisterFields     `json:"persister"`
	UsesConfig        bool                 `json:"usesConfig"`
	CallsCondInstall  bool                 `json:"callsCondInstall"`
	CastsCommandToInt bool                 `json:"castsCommandToInt"`
	HasSnapshot       bool                 `json:"hasSnapshot"`

	Simulated *simulatedPackage `json:"simulated,omitempty"`
	Recorded  *recordedPackage  `json:"recorded,omitempty"`
	Outline   *outline          `json:"outline,omitempty"`
	Probed    *probedPackage    `json:"probed,omitempty"`
}

func main() {
	var asked request
	err := json.NewDecoder(os.Stdin).Decode(&asked)
	if err == nil {
		err = json.NewEncoder(os.Stdout).Encode(prepare(asked))
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func prepare(asked request) response {
	if asked.Simulation != nil {
		return response{Simulated: simulate(asked.Sources, *asked.Simulation)}
	}
	if asked.IsRecording {
		return response{Recorded: prepareRecording(asked.Sources)}
	}
	if asked.Probing != nil {
		return response{Probed: prepareProbing(asked.Sources, *asked.Probing)}
	}
	if asked.WantsOutline {
		return response{Outline: outlineOf(asked.Sources)}
	}

	answer := response{
		SyntaxErrors: map[string]string{},
		Files:        map[string]builtFile{},
		Imports:      []string{},
		Structs:      map[string][]string{},
	}
	var files []*file
	for _, name := range slices.Sorted(maps.Keys(asked.Sources)) {
		text := asked.Sources[name]
		isChosen := isFor(asked.System, name, text)
		answer.DependsOnSystem = answer.DependsOnSystem || isChosen != isFor(target, name, text)
		if !isChosen {
			continue
		}
		if parsed, err := parse(name, text); err != nil {
			answer.SyntaxErrors[name] = err.Error()
		} else {
			files = append(files, parsed)
		}
	}
	if len(answer.SyntaxErrors) > 0 || len(files) == 0 {
		return answer
	}
	answer.Name = files[0].tree.Name.Name
	persister := asked.Persister
	if asked.IsRaft {
		if answer.Make = findMake(files); answer.Make == nil {
			return answer
		}
		if answer.Make.missingImport != "" {
			answer.SyntaxErrors[answer.Make.File] = answer.Make.missingImport
			return answer
		}
		answer.Name = answer.Make.packageName
		if named := answer.Make.Persister; named != nil && named.Package == "" {
			persister = named.Name
		}
		files, answer.UsesConfig, answer.CallsCondInstall = withoutTester(files, false)
	} else if asked.IsService {
		files, answer.UsesConfig, _ = withoutTester(files, true)
	}
	answer.Persister = findPersister(files, persister)
	for _, f := range files {
		name := f.retarget()
		if answer.Persister != nil {
			f.saveToDisk(persister, *answer.Persister)
		}
		plain := f.edited()
		f.instrument(asked.HasRawNode || asked.IsRaft || asked.IsService)
		if asked.IsRaft {
			f.watchHandlers()
		}
		if asked.IsService {
			f.watchReturns()
			f.watchSelects()
		} else if asked.IsBelowService && f.watchBorder() {
			answer.HasSnapshot = true
		}
		// The lab's own persister.go is not shown, unless the solution has added to it.
		isOwn := f.tree.Scope.Lookup(persister) == nil || mentions(f.tree, "Raft")
		answer.Files[f.name] = builtFile{name, plain, f.edited(), isOwn}
		answer.CastsCommandToInt = answer.CastsCommandToInt || f.castsCommandToInt()
		for _, spec := range f.imports {
			answer.Imports = append(answer.Imports, importPath(spec))
		}
		for name, fields := range f.structs() {
			answer.Structs[name] = fieldNames(fields)
		}
	}
	return answer
}

// fieldNames has "" for each embedded field.
func fieldNames(fields *ast.FieldList) []string {
	names := []string{}
	for _, field := range fields.List {
		if len(field.Names) == 0 {
			names = append(names, "")
		}
		for _, name := range field.Names {
			names = append(names, name.Name)
		}
	}
	return names
}

func (f *file) structs() map[string]*ast.FieldList {
	all := map[string]*ast.FieldList{}
	for _, decl := range f.tree.Decls {
		if types, is := decl.(*ast.GenDecl); is && types.Tok == token.TYPE {
			for _, spec := range types.Specs {
				spec := spec.(*ast.TypeSpec)
				if body, is := spec.Type.(*ast.StructType); is {
					all[spec.Name.Name] = body.Fields
				}
			}
		}
	}
	return all
}
