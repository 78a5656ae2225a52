package faultanswer_test

import _ "lockstep/server/lesson" // links the interpreter, for scenarios with a program file
