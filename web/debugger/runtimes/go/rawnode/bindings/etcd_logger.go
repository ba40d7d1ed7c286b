package raft

import playgroundFmt "fmt"

// A PlaygroundLogger is etcd's Logger. It lies in the Raft's package, so that its panics count as the Raft's.
type PlaygroundLogger struct{ Prints bool }

func (l PlaygroundLogger) Infof(format string, v ...interface{}) {
	if l.Prints {
		playgroundFmt.Printf(format+"\n", v...)
	}
}

func (l PlaygroundLogger) Info(v ...interface{}) {
	if l.Prints {
		playgroundFmt.Println(v...)
	}
}

func (l PlaygroundLogger) Debug(...interface{})                     {}
func (l PlaygroundLogger) Debugf(string, ...interface{})            {}
func (l PlaygroundLogger) Warning(v ...interface{})                 { l.Info(v...) }
func (l PlaygroundLogger) Warningf(format string, v ...interface{}) { l.Infof(format, v...) }
func (l PlaygroundLogger) Error(v ...interface{})                   { l.Info(v...) }
func (l PlaygroundLogger) Errorf(format string, v ...interface{})   { l.Infof(format, v...) }
func (l PlaygroundLogger) Fatal(v ...interface{})                   { l.Panic(v...) }
func (l PlaygroundLogger) Fatalf(format string, v ...interface{})   { l.Panicf(format, v...) }
func (l PlaygroundLogger) Panic(v ...interface{})                   { panic(playgroundFmt.Sprint(v...)) }
func (l PlaygroundLogger) Panicf(format string, v ...interface{}) {
	panic(playgroundFmt.Sprintf(format, v...))
}
