// Package classpages serves the pages and APIs of the classroom:
//
//	[/{lang}]/teach         the talks; /{lang}/teach/own asks for the token that shows the private ones
//	/{lang}/teach/sign-out  lists what the browser has keys to, and then takes those keys
//	/{lang}/room[/{code}]   rooms, in which a presenter leads an audience; /r is the short link
//	/{lang}/class[/{code}]  classes, which collect learners' results; /c is the short link
//	/{lang}/classwork/...   the API with which a learner joins a class and reports to it
//
// The packages of server/classroom hold the state and the rules. Package site supplies the layout, the
// stage and the grading through [site.Shared], and its comment says how a page is written.
//
// Each feature is a separate type, such as roomOpener or learnerAPI, that [Register] builds. Several
// features share these collaborators:
//
//	roomLoader      the room that a request names
//	roomContent     the lessons, talks and scenarios that a room presents
//	instructorGate  who may open a room, create a class or read a private talk
//	privateTalks    which talks are an instructor's own
package classpages
