package main

import "strings"

// browserRules divide the browser tests by feature. Code that many features share, such as the page's
// header, selects only the last rule. The journeys then stand for the other tests.
var browserRules = []rule{
	browserRule("the simulated demos and the releases' pages", "live_simulated* talk_failover* released*", ""),
	browserRule("the home page",
		"home* next_step* course_buttons* course_path* progress* finishing*",
		`web/static/home web/static/progress* web/static/lesson-end web/style/*home* web/style/84-progress.css web/style/next-step*
			web/templates/home web/templates/course.html web/templates/progress* web/templates/completion.html
			server/site/home* server/site/progress* server/site/course_steps* server/course/progress`),
	browserRule("the figures",
		"figure_* chart_step* control* frame* traffic* lesson_motion* stage_labels* stage_sizes* stage_views*",
		`web/picture web/playback/keyevents web/playback/pacing web/playback/player wasm/figures lessons/scenarios
			web/static/figure web/static/control web/style/4[0-9]-* web/style/*motion* web/style/figure* web/style/frame*`),
	browserRule("the rounds",
		"challenge* rounds* announcements* lesson_challenge* phone_layout* repair*",
		`lessons/break-the-shop.* server/course/challenge server/course/rounds server/course/strips wasm/playground/challenge*
			web/static/challenge web/static/strips web/static/ending web/style/*challenge* web/style/rounds* web/style/strip*
			web/templates/challenge web/templates/ending.html web/templates/rounds.html server/site/rounds* server/site/strip*`),
	browserRule("the lessons",
		"lesson_* course_test.go overview* on_this_page* glossary* reference* libraries* matrix* manual* watch*",
		`lessons/*.md lessons/pages lessons/glossary.yaml server/course/lesson wasm/course
			web/static/lesson* web/static/question web/static/margin web/static/matrix web/static/libraries web/static/watch
			web/static/cheat-sheet web/static/part-score web/style/*lesson* web/style/*cheat-sheet* web/style/*manual*
			web/style/*matrix* web/style/*librar* web/style/quiz* web/style/veil* web/style/on-this-page*
			web/templates/lesson* web/templates/libraries* web/templates/cheat-sheet.html web/templates/glossary.html
			web/templates/manual.html web/templates/matrix.html
			server/site/lesson* server/site/libraries* server/site/matrix* server/site/manual* server/site/glossary*`),
	browserRule("the playground",
		"stage_* shop* scenario* playground* share* lock_kinds* first_page* run_program* resource_usage*",
		`wasm/playground web/playground web/static/stage web/style/*stage* web/style/shop* web/templates/stage
			server/site/stage* server/site/playground* server/site/run*`),
	browserRule("the stepper",
		"stepper* phone_header*",
		`web/playback/stepper wasm/playground/stepper* web/static/stage/stepper* web/style/stepper* web/templates/stepper*
			server/site/sourcepane server/site/stage_stepper* lessons/scenarios/redlock-steps* lessons/phrases/step.*`),
	browserRule("the console",
		"terminal* room_terminal*",
		`wasm/playground/console* wasm/playground/terminal* wasm/playground/paste web/playground/consoleguide web/text/rediscli
			web/static/stage/terminal* web/style/terminal* web/templates/terminal.html lessons/phrases/console*`),
	browserRule("the panel",
		"panel*",
		`server/playground server/site/playground* wasm/playground/lock* web/static/panel web/style/stage-panel*
			web/templates/panel.html lessons/phrases/panel.*`),
	browserRule("the editor",
		"editor* exercise* explore*",
		`server/checker server/javascript server/course/exercise server/site/editor* server/site/exercise*
			wasm/playground/editor* web/editor web/static/editor* web/static/exercise web/static/stage/explore.js
			web/style/*editor* web/style/*exercise* web/style/check-pass* web/templates/editor* web/templates/exercise.html`),
	browserRule("Search",
		"ask* search*",
		"server/course/tutor server/site/ask* lessons/questions web/static/ask* web/style/*ask* web/templates/ask*"),
	browserRule("the live demos",
		"live* room_demo*",
		`server/live wasm/livefollow web/playback/liveview web/static/room/live* web/static/live-entry web/style/live*
			web/style/redis-log* web/templates/live.html`),
	browserRule("rooms and classes",
		"room* class* talk* lecture* own_lecture* notes* handout* quick_presses* second_vote* reworded_slide* restyle*",
		`server/classroom server/site/classpages server/course/deck server/course/talks server/course/lecture
			lessons/talk* wasm/playground/room* web/static/room web/static/class* web/static/join web/static/teach
			web/style/*room* web/style/*class* web/style/*lecture* web/style/*poll* web/style/ballot* web/style/slide*
			web/style/present* web/style/prompter* web/style/teach* web/style/handout*
			web/templates/room* web/templates/class* web/templates/lecture web/templates/teach.html web/templates/join.html`),
	browserRule("every page",
		"axe* layout* page* touch_target* fallbacks* script_failure* downloads* proxy*",
		"web wasm server/site lessons/phrases .ci/tools"),
}

// browserRule takes the tests' globs from the folder of the browser tests.
func browserRule(feature, tests, inputs string) rule {
	r := rule{name: feature + " in a browser", tag: "browser", inputs: inputs}
	for glob := range strings.FieldsSeq(tests) {
		r.tests += " web/browsertest/" + glob
	}
	return r
}
