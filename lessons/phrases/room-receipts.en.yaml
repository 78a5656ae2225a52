room.votes-lost: "A server failure lost one of your answers. If the question is asked again, please answer it again."
room.votes-lost.presenter: "Answers lost in a server failure: {n}. Ask the question again to collect them."
room.outdated: "Lockstep has been updated. Reload this page."
