# Notes on the parts of a call that a Redis client drops or garbles.
note.at: "Note on line {line}: {note}"
note.option: "{client} ignores {subject} in the options of {call}, without an error."
note.argument: "{client} ignores {subject} in the arguments of {call}, without an error."
note.callback: "{client} never calls the callback given to {call}. Await the result instead."
note.object: "{client} sends the object given to {call} as the text “[object Object]”."
note.instead: "Use {code}."
note.timer: "A timer of {subject} fires."
