// Builds and tests a project of "zkTool.sh plugin new" with Gradle. See docs/extend/plugins.md.
plugins { java }

version = "1.0.0"

// The contract tests and "zkTool.sh plugin install ." expect the plugin in target/plugin.
layout.buildDirectory = layout.projectDirectory.dir("target")

repositories {
    exclusiveContent {
        forRepository { maven(providers.gradleProperty("zookit.repository").get()) }
        filter { includeGroup("io.zookit") }
    }
    mavenCentral()
}

// The server supplies these, so they must not be in the plugin's directory.
val provided by configurations.creating
configurations.compileOnly { extendsFrom(provided) }
configurations.testImplementation { extendsFrom(provided) }

dependencies {
    provided(platform("io.zookit:zookit-bom:2.1.0"))
    provided("io.zookit:zookit-spi")
    provided("org.jspecify:jspecify:1.0.1")
    provided("org.slf4j:slf4j-api:2.0.20")

    // Add the plugin's libraries here, with implementation(...).

    testImplementation("io.zookit:zookit-client")
    testImplementation("io.zookit:zookit-junit")
    testImplementation("io.zookit:zookit-tck")
    testImplementation(platform("org.junit:junit-bom:6.1.3"))
    testRuntimeOnly("org.junit.platform:junit-platform-launcher")
}

tasks.compileJava {
    options.release = 25
    // The server reports this as the plugin's version.
    options.javaModuleVersion = version.toString()
    // Lets module-info.java require a library that declares no module name, by the name of its jar.
    // Remove these two lines if the compiler rejects an indirect dependency as a module.
    modularity.inferModulePath = false
    options.compilerArgumentProviders.add(CommandLineArgumentProvider { listOf("--module-path", classpath.asPath) })
}

val pluginDirectory = tasks.register<Sync>("pluginDirectory") {
    from(tasks.jar, configurations.runtimeClasspath)
    into(layout.buildDirectory.dir("plugin"))
}

tasks.assemble { dependsOn(pluginDirectory) }

tasks.test {
    useJUnitPlatform()
    inputs.files(pluginDirectory)
    // The full message of a failed contract includes its remedy.
    testLogging.exceptionFormat = org.gradle.api.tasks.testing.logging.TestExceptionFormat.FULL
}
