# Why a setting of a challenge's sliders misses its goal.
challenge.setting.overrun: "{who} needed the lock for {needed}, but it expired after {lasted}."
challenge.setting.no-validity: "{n} of {total} nodes replied OK, but that took {elapsed}, which left no validity time from a TTL of {ttl}."
challenge.setting.no-quorum: "{n} of {total} nodes replied within the {timeout} timeout, but {who} needs {need}."
challenge.setting.gave-up: "{who} gave up after waiting {waited}, but {with}’s key blocked it for {needed}."
challenge.setting.gave-up.ever: "{who} waited {waited}, but {with} still held the lock."
challenge.setting.late: "{who} acquired the lock only at {t}, because {with}’s key lasted {lasted}."
